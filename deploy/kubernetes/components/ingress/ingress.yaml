apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: productplatform
  # Uploads are large, and converting a picture can take a minute. Traefik's settings for that are in ../../k3s/traefik.yaml.
  # These annotations do the same in a cluster that still has ingress-nginx. The APIs limit the size of requests themselves.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
spec:
  ingressClassName: traefik
  # The overlays set the host names.
  tls: [{ hosts: [shop.invalid, admin.invalid], secretName: productplatform-tls }]
  rules:
    - host: shop.invalid
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: main-api, port: { name: http } } } }] }
    - host: admin.invalid
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: admin-api, port: { name: http } } } }] }
