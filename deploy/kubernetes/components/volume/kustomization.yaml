# Chooses the storage class of the volume for pictures. It must support ReadWriteMany. The class of an existing claim can't be changed.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: PersistentVolumeClaim, name: pictures }
    patch: |
      - { op: add, path: /spec/storageClassName, value: efs-sc }
