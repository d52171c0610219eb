# Set the class of the gateway, the host names and the network of the database. deploy/ci/deploy sets the registry and the version of the images.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base, ../../monitoring]
# Add ../../components/volume or ../../components/bucket for the pictures, and ../../components/ingress for a cluster without the Gateway API.
components: []
transformers: [../../hosts]
namespace: productplatform
configMapGenerator:
  - name: platform
    behavior: merge
    literals: ["Storefront__Address=https://shop.example", "ASPNETCORE_ENVIRONMENT=Production"]
patches:
  - target: { kind: Gateway }
    patch: |
      - { op: replace, path: /spec/gatewayClassName, value: envoy }
  - target: { kind: HTTPRoute, name: main-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [shop.example] }
  - target: { kind: HTTPRoute, name: admin-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [admin.example] }
