# Pulls the images with the login in the Secret registry-login. The scripts of deploy/ci add this component if that Secret exists.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: ServiceAccount }
    patch: |
      - { op: add, path: /imagePullSecrets, value: [{ name: registry-login }] }
