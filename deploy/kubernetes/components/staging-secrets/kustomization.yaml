# Reads every AWS secret as staging/<name>, so that staging can share an AWS account with production.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
transformers:
  - |
    apiVersion: builtin
    kind: PrefixTransformer
    metadata: { name: staging-secrets }
    prefix: staging/
    fieldSpecs:
      - { kind: ExternalSecret, path: spec/data/remoteRef/key }
      - { kind: ExternalSecret, path: spec/dataFrom/extract/key }
