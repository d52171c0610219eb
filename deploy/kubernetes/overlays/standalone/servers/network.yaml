apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: servers
spec:
  podSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 3306 }]
      to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: mysql } } }]
    # For a server outside the cluster:
    # - ports: [{ port: 3306 }, { port: 5671 }]
    #   to: [{ ipBlock: { cidr: 192.0.2.0/24 } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mysql
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: mysql } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 3306 }]
      from: [{ podSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } } }]
