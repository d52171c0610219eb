# Settings for the Traefik of k3s. They apply to the whole cluster. See docs/deploy/kubernetes.md#publish-the-shop.
# There is no redirect here. The APIs redirect pages to HTTPS themselves, and keep serving API clients that use HTTP.
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata:
  name: traefik
  namespace: kube-system
spec:
  valuesContent: |-
    additionalArguments:
      # By default, Traefik ends an upload after 60 seconds.
      - --entryPoints.web.transport.respondingTimeouts.readTimeout=30m
      - --entryPoints.websecure.transport.respondingTimeouts.readTimeout=30m
      # For a load balancer or CDN in front of Traefik:
      # - --entryPoints.web.forwardedHeaders.trustedIPs=192.0.2.0/24
      # - --entryPoints.websecure.forwardedHeaders.trustedIPs=192.0.2.0/24
    service:
      spec:
        # By default, all visitors have the address of the node, and share the limits of one address.
        externalTrafficPolicy: Local
