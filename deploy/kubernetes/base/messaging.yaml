# Quorum queues need three nodes. The accounts come from the secret messaging-definitions, so RabbitMQ doesn't create the administrator of the operator's secret
# messaging-default-user. The operator also sets the security context that the restricted Pod Security standard requires.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: messaging
spec:
  replicas: 3
  image: docker.io/library/rabbitmq:4.3-management
  persistence: { storage: 20Gi }
  resources: { requests: { cpu: 500m, memory: 2Gi }, limits: { cpu: "2", memory: 2Gi } }
  rabbitmq:
    additionalConfig: |
      # A node imports the accounts and policies when a file has changed. Otherwise, a restart keeps the passwords that rabbitmqctl has set.
      definitions.import_backend = local_filesystem
      definitions.local.path = /run/platform
      definitions.skip_if_unchanged = true
      disk_free_limit.absolute = 2GB
      max_message_size = 1048576
      # The first node can declare the queues before the other nodes have joined.
      quorum_queue.continuous_membership_reconciliation.enabled = true
      quorum_queue.continuous_membership_reconciliation.target_group_size = 3
    # Returns the unacknowledged messages of a lost node after 3 s instead of 60 s. Messaging__ConsumerDisconnectedTimeout in settings.env must not
    # be shorter. In additionalConfig, this setting would keep an image before 4.3 from starting.
    advancedConfig: |
      [{rabbit, [{consumer_disconnected_timeout, 3000}]}].
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: { matchLabels: { app.kubernetes.io/name: messaging } }
  override:
    statefulSet:
      spec:
        template:
          spec:
            containers:
              - name: rabbitmq
                volumeMounts:
                  # RabbitMQ imports every entry of the folder, and a whole volume also has hidden folders.
                  - { name: definitions, mountPath: /run/platform/definitions.json, subPath: definitions.json, readOnly: true }
                  - { name: policies, mountPath: /run/platform/policies.json, subPath: policies.json, readOnly: true }
            volumes:
              - { name: definitions, secret: { secretName: messaging-definitions } }
              - { name: policies, configMap: { name: messaging-policies } }
