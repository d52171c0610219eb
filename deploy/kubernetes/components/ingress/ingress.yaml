apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: productplatform
  # Uploads are large, and converting a picture can take a minute. The APIs limit the size of requests themselves.
  # Traefik has no such annotations. Its settings are in ../../k3s/traefik.yaml.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
spec:
  ingressClassName: nginx
  # The overlays set the host names.
  tls: [{ hosts: [shop.invalid, admin.invalid], secretName: productplatform-tls }]
  rules:
    - host: shop.invalid
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: main-api, port: { name: http } } } }] }
    - host: admin.invalid
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: admin-api, port: { name: http } } } }] }
