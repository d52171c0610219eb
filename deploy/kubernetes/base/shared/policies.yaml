# A copy of deploy/messaging/policies.json, because Kustomize reads no files outside its folder. A test compares them.
apiVersion: v1
kind: ConfigMap
metadata:
  name: messaging-policies
data:
  policies.json: |
    {
      "policies": [
        {
          "vhost": "/",
          "name": "no-delivery-limit",
          "pattern": "^(main|admin)(\\.dead|\\.unlikes|\\.visits|\\.arrivals|\\.shop|\\.pages)?$",
          "apply-to": "queues",
          "priority": 0,
          "definition": { "delivery-limit": 1000000000, "overflow": "reject-publish" }
        },
        {
          "vhost": "/",
          "name": "refuse-when-full",
          "pattern": "^(main|admin)$",
          "apply-to": "queues",
          "priority": -1,
          "definition": { "overflow": "reject-publish" }
        }
      ]
    }
