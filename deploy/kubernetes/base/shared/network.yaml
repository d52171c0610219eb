# Denies all connections except those that the following policies allow.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# Allows DNS at any address. In many clusters, the resolver runs on the node, where no selector matches it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
---
# Allows the processes and migrations to connect to the managed database, the broker and each other. The overlays set the network of the database.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: platform
spec:
  podSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 3306 }]
      to: [{ ipBlock: { cidr: 10.0.0.0/8 } }]
    - ports: [{ port: 5672 }]
      to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: messaging } } }]
    - ports: [{ port: 8080 }]
      to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: admin-api } } }, { podSelector: { matchLabels: { app.kubernetes.io/name: main-worker } } }]
---
# Allows HTTPS to a bucket for pictures, to an OpenID Connect provider and to the receivers of webhooks.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: https
spec:
  podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, admin-worker, main-api] }] }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 443 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mail
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: admin-api } }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 465 }, { port: 587 }, { port: 2465 }, { port: 2587 }]
---
# Allows requests from the gateway or Ingress controller, in any namespace with this label. ingress-nginx keeps its access until it is replaced.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: public
spec:
  podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, main-api] }] }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
      from:
        - namespaceSelector: { matchLabels: { productplatform/gateway: "true" } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress-nginx } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: users
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: admin-api } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
      from: [{ podSelector: { matchLabels: { app.kubernetes.io/name: main-api } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: internal
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: main-worker } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
      from: [{ podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, admin-worker] }] } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: metrics
spec:
  podSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 9090 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
---
# Allows connections to the broker: from the platform and KEDA over AMQP, from the operator to the management API, and between the nodes. The nodes also use the
# Kubernetes API to discover each other.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: messaging
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: messaging } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{ port: 5672 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: keda } }
    - ports: [{ port: 15672 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: rabbitmq-system } } }]
    - ports: [{ port: 4369 }, { port: 25672 }]
      from: [{ podSelector: { matchLabels: { app.kubernetes.io/name: messaging } } }]
    - ports: [{ port: 15692 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
  egress:
    - ports: [{ port: 4369 }, { port: 25672 }]
      to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: messaging } } }]
    - ports: [{ port: 443 }, { port: 6443 }]
