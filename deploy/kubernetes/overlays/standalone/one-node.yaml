# Keeps the Pods with the volume of pictures on one node. The component without-volume undoes this.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every
  annotations: { productplatform/volume: one-node }
spec:
  template:
    spec:
      # With a required affinity, the Pods of a drained node would wait five minutes for the scheduler's next attempt.
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, admin-worker, main-api] }] }
      # These values turn the spreading off. Without any constraint, the scheduler would use its default ones.
      topologySpreadConstraints:
        - { topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, maxSkew: 10000 }
        - { topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, maxSkew: 10000 }
