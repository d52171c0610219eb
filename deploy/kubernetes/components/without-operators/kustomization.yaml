# Omits all resources that need an operator, and the autoscalers, which need a metrics server.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: ExternalSecret|RabbitmqCluster|ScaledObject|TriggerAuthentication|HorizontalPodAutoscaler }
    patch: |
      kind: every
      metadata: { name: every, annotations: { config.kubernetes.io/local-config: "true" } }
  # deploy/ci recognizes such an installation by this label.
  - target: { kind: Namespace }
    patch: |
      kind: Namespace
      metadata: { name: every, labels: { productplatform/standalone: "true" } }
