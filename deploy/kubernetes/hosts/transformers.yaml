apiVersion: builtin
kind: PatchTransformer
metadata:
  name: public-address
target: { kind: Deployment, name: admin-api|main-api }
patch: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: every }
  spec: { template: { spec: { containers: [{ name: process, env: [{ name: Proxy__PublicAddress, value: "https://host" }] }] } } }
---
apiVersion: builtin
kind: ReplacementTransformer
metadata:
  name: hosts
replacements:
  - source: { kind: HTTPRoute, name: main-api, fieldPath: spec.hostnames.0 }
    targets:
      - select: { kind: Deployment, name: main-api }
        fieldPaths: ["spec.template.spec.containers.[name=process].env.[name=Proxy__PublicAddress].value"]
        options: { delimiter: //, index: 1 }
      - select: { kind: Ingress, name: productplatform }
        fieldPaths: [spec.rules.0.host, spec.tls.0.hosts.0]
  - source: { kind: HTTPRoute, name: admin-api, fieldPath: spec.hostnames.0 }
    targets:
      - select: { kind: Deployment, name: admin-api }
        fieldPaths: ["spec.template.spec.containers.[name=process].env.[name=Proxy__PublicAddress].value"]
        options: { delimiter: //, index: 1 }
      - select: { kind: Ingress, name: productplatform }
        fieldPaths: [spec.rules.1.host, spec.tls.0.hosts.1]
