# Runs on any cluster, without operators and without AWS. See docs/deploy/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base, servers]
# Add 'public' to publish the shop with the cluster's Ingress controller.
components: [../../components/without-operators, ../../components/without-gateway]
namespace: productplatform
configMapGenerator:
  - name: platform
    behavior: merge
    literals:
      - ASPNETCORE_ENVIRONMENT=Production
      # These replace the values for Amazon RDS and for a cluster of brokers.
      - SQL_SSL_CA=
      - Messaging__ConsumerDisconnectedTimeout=00:01:00
      - Storefront__Address=http://localhost:5000
replicas:
  - { name: admin-api, count: 2 }
  - { name: admin-worker, count: 2 }
  - { name: main-api, count: 2 }
  - { name: main-worker, count: 2 }
patches:
  # All Pods, and the additional ones of a rollout, fit on a node with two processors.
  - target: { kind: Deployment }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 50m }
  # Every storage class supports this mode. All Pods with the volume must then run on one node.
  - target: { kind: PersistentVolumeClaim, name: pictures }
    patch: |
      - { op: replace, path: /spec/accessModes, value: [ReadWriteOnce] }
  - { path: one-node.yaml, target: { kind: Deployment, annotationSelector: productplatform/volume } }
  # A budget would block a drain forever, because a new Pod can need the same node or the same volume.
  - target: { kind: PodDisruptionBudget }
    patch: |
      - { op: replace, path: /spec/maxUnavailable, value: 100% }
