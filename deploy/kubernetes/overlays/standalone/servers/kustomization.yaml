# For a server outside the cluster, remove its file here, and allow its address in network.yaml.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [network.yaml, mysql.yaml, messaging.yaml]
