# Removes the volume for pictures. deploy/ci/render adds this component if Pictures__Bucket is set.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: PersistentVolumeClaim, name: pictures }
    patch: |
      $patch: delete
      kind: PersistentVolumeClaim
      metadata: { name: pictures }
  - target: { kind: Deployment, annotationSelector: productplatform/volume=one-node }
    patch: |
      - { op: remove, path: /spec/template/spec/affinity/podAffinity }
      - { op: replace, path: /spec/template/spec/topologySpreadConstraints/0/maxSkew, value: 1 }
      - { op: replace, path: /spec/template/spec/topologySpreadConstraints/1/maxSkew, value: 1 }
  - target: { kind: Deployment, annotationSelector: productplatform/volume }
    patch: |
      - { op: remove, path: /metadata/annotations/productplatform~1volume }
  - target: { kind: Deployment, name: admin-api|admin-worker|main-api }
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: every }
      spec:
        template:
          spec:
            containers: [{ name: process, volumeMounts: [{ mountPath: /pictures, $patch: delete }] }]
            volumes: [{ name: pictures, $patch: delete }]
