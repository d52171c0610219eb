apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: productplatform
resources: [shared, messaging.yaml, main-api.yaml, main-worker.yaml, admin-api.yaml, admin-worker.yaml, pictures.yaml, gateway.yaml]
configMapGenerator: [{ name: platform, envs: [settings.env] }]
patches:
  - { path: process.yaml, target: { kind: Deployment } }
  - { path: volume.yaml, target: { kind: Deployment, name: admin-api|admin-worker|main-api } }
  # Converting a very large picture needs up to 800 MB.
  - target: { kind: Deployment, name: admin-api }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/resources/limits/memory, value: 1536Mi }
  # .NET limits its heap to three quarters of this value. With 1,000,000 products, Main.Api needs about 720 MiB. Admin.Worker keeps the
  # differences from Main, which can be all products after a restore, and 'reconcile' runs in the same container.
  - target: { kind: Deployment, name: main-api|admin-worker }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/resources/limits/memory, value: 1280Mi }
