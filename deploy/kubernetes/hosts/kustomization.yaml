# Copies the host names that an overlay has given the routes to the public address of each API, and to the Ingress.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [transformers.yaml]
