# Publishes both APIs with an Ingress for Traefik instead of the Gateway API.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [ingress.yaml]
components: [../without-gateway]
