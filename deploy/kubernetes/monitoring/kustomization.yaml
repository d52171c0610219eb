# Resources for the Prometheus operator and for the Grafana sidecar that loads dashboards from ConfigMaps.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The Prometheus of kube-prometheus-stack selects only resources with the name of its Helm release.
labels: [{ pairs: { release: kube-prometheus-stack } }]
resources: [monitors.yaml, rules.yaml, ../../observability/grafana]
configurations: [alert-namespace.yaml]
