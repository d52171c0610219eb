# Resources that the processes and the migrations require.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [namespace.yaml, secrets.yaml, network.yaml, policies.yaml]
