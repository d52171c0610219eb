apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: messaging
spec:
  serviceName: messaging
  selector: { matchLabels: { app.kubernetes.io/name: messaging } }
  template:
    metadata: { labels: { app.kubernetes.io/name: messaging } }
    spec:
      serviceAccountName: productplatform
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: rabbitmq
          image: docker.io/library/rabbitmq:4.3-management
          ports: [{ name: amqp, containerPort: 5672 }]
          readinessProbe: { tcpSocket: { port: amqp }, periodSeconds: 3 }
          resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 1Gi } }
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            # The Erlang cookie stays outside the volume. Kubernetes can make its files readable for the group, and Erlang refuses such a cookie.
            - { name: tmp, mountPath: /var/lib/rabbitmq, subPath: home }
            - { name: data, mountPath: /var/lib/rabbitmq/mnesia }
            - { name: tmp, mountPath: /tmp, subPath: tmp }
            - { name: tmp, mountPath: /var/log/rabbitmq, subPath: log }
            # RabbitMQ imports every entry of the folder, and a whole volume also has hidden folders.
            - { name: definitions, mountPath: /run/platform/definitions.json, subPath: definitions.json, readOnly: true }
            - { name: policies, mountPath: /run/platform/policies.json, subPath: policies.json, readOnly: true }
            - { name: settings, mountPath: /etc/rabbitmq/conf.d/20-platform.conf, subPath: rabbitmq.conf, readOnly: true }
      volumes:
        - { name: definitions, secret: { secretName: messaging-definitions } }
        - { name: policies, configMap: { name: messaging-policies } }
        - { name: settings, configMap: { name: messaging } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: messaging
data:
  rabbitmq.conf: |
    definitions.import_backend = local_filesystem
    definitions.local.path = /run/platform
    definitions.skip_if_unchanged = true
    max_message_size = 1048576
    # The limit of the container. RabbitMQ would otherwise plan with the memory of the whole node.
    total_memory_available_override_value = 1GiB
---
apiVersion: v1
kind: Service
metadata:
  name: messaging
spec:
  selector: { app.kubernetes.io/name: messaging }
  ports: [{ name: amqp, port: 5672 }]
