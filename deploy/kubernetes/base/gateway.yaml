# Needs an implementation of the Gateway API. The overlays set its class and the host names.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: productplatform
spec:
  gatewayClassName: class
  listeners:
    - { name: http, port: 80, protocol: HTTP }
    - { name: https, port: 443, protocol: HTTPS, tls: { certificateRefs: [{ name: productplatform-tls }] } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: main-api
spec:
  parentRefs: [{ name: productplatform, sectionName: https }]
  hostnames: [shop.invalid]
  # A like waits for its answer while the database elects a new primary.
  rules: [{ backendRefs: [{ name: main-api, port: 8080 }], timeouts: { request: 300s } }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: admin-api
spec:
  parentRefs: [{ name: productplatform, sectionName: https }]
  hostnames: [admin.invalid]
  # Uploads, imports and exports take longer than the default of some gateways, which is 15 seconds.
  rules: [{ backendRefs: [{ name: admin-api, port: 8080 }], timeouts: { request: 300s } }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: redirect
spec:
  parentRefs: [{ name: productplatform, sectionName: http }]
  rules: [{ filters: [{ type: RequestRedirect, requestRedirect: { scheme: https, statusCode: 301 } }] }]
