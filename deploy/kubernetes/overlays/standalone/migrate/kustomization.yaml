apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../../base/migrate, ../servers]
components: [../../../components/without-operators]
namespace: productplatform
patches:
  - target: { kind: Job }
    patch: |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: every }
      spec: { template: { spec: { containers: [{ name: process, env: [{ name: SQL_SSL_CA, value: "" }] }] } } }
