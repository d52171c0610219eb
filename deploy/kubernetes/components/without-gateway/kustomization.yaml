# Omits the gateway and its routes from the output. The routes still define the host names.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { group: gateway.networking.k8s.io }
    patch: |
      kind: every
      metadata: { name: every, annotations: { config.kubernetes.io/local-config: "true" } }
