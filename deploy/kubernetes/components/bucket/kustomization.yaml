# Stores pictures in the bucket Pictures__Bucket, with the EKS role of the service account 'pictures'.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [role.yaml]
components: [../without-volume]
patches:
  - target: { kind: Deployment, name: admin-api|admin-worker|main-api }
    patch: |
      - { op: replace, path: /spec/template/spec/serviceAccountName, value: pictures }
  # EKS mounts the token of the role below /run/secrets, which is impossible inside a read-only volume.
  - target: { kind: Deployment }
    patch: |
      - { op: test, path: /spec/template/spec/containers/0/volumeMounts/0/name, value: secrets }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/0/mountPath, value: /secrets }
configMapGenerator:
  - name: platform
    behavior: merge
    literals: [Secrets__Directory=/secrets, DataProtection__CertificateFile=/secrets/keys.pem]
