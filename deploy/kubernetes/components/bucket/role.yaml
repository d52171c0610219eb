# Give this account the role with a Pod Identity association, or with the annotation eks.amazonaws.com/role-arn.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pictures
automountServiceAccountToken: false
---
# Allows requests for credentials to the EKS Pod Identity agent.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pod-identity
spec:
  podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, admin-worker, main-api] }] }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 80 }]
      to: [{ ipBlock: { cidr: 169.254.170.23/32 } }, { ipBlock: { cidr: "fd00:ec2::23/128" } }]
