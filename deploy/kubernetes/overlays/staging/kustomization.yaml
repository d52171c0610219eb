# Set the class of the gateway, the host names and the network of the database. deploy/ci/deploy sets the registry and the version of the images.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base, ../../monitoring]
# Add ../../components/volume or ../../components/bucket for the pictures, and ../../components/ingress for a cluster without the Gateway API.
components: [../../components/staging-secrets]
transformers: [../../hosts]
namespace: productplatform
configMapGenerator:
  - name: platform
    behavior: merge
    literals: ["Storefront__Address=https://shop.staging.example", "ASPNETCORE_ENVIRONMENT=Staging", "Monitoring__Environment=staging"]
patches:
  - target: { kind: Gateway }
    patch: |
      - { op: replace, path: /spec/gatewayClassName, value: envoy }
  - target: { kind: HTTPRoute, name: main-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [shop.staging.example] }
  - target: { kind: HTTPRoute, name: admin-api }
    patch: |
      - { op: replace, path: /spec/hostnames, value: [admin.staging.example] }
  # The broker, and a process that has never started, can't report their environment.
  - target: { kind: PodMonitor, name: platform }
    patch: |
      - { op: add, path: /spec/podMetricsEndpoints/0/relabelings, value: [{ targetLabel: environment, replacement: staging }] }
  - target: { kind: PodMonitor, name: rabbitmq }
    patch: |
      - { op: add, path: /spec/podMetricsEndpoints/0/relabelings/-, value: { targetLabel: environment, replacement: staging } }
      - { op: add, path: /spec/podMetricsEndpoints/1/relabelings/-, value: { targetLabel: environment, replacement: staging } }
  # One replica of each process is enough to test a release.
  - target: { kind: Deployment, name: main-worker }
    patch: |
      - { op: replace, path: /spec/replicas, value: 1 }
  - target: { kind: HorizontalPodAutoscaler }
    patch: |
      - { op: replace, path: /spec/minReplicas, value: 1 }
      - { op: replace, path: /spec/maxReplicas, value: 2 }
  - target: { kind: ScaledObject }
    patch: |
      - { op: replace, path: /spec/minReplicaCount, value: 1 }
      - { op: replace, path: /spec/maxReplicaCount, value: 2 }
