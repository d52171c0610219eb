# Publishes both APIs with the cluster's default Ingress class. Set the two host names here, and Storefront__Address in the overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components: [../../../components/ingress]
transformers: [../../../hosts]
patches:
  - target: { kind: HTTPRoute, name: main-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [shop.example] }
  - target: { kind: HTTPRoute, name: admin-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [admin.example] }
  - target: { kind: Ingress }
    patch: |
      - { op: remove, path: /spec/ingressClassName }
