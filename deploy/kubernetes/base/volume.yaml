# Mounts the pictures in the processes that use them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every
  annotations: { productplatform/volume: any-node }
spec:
  template:
    spec:
      containers:
        - name: process
          volumeMounts: [{ name: pictures, mountPath: /pictures }]
      volumes: [{ name: pictures, persistentVolumeClaim: { claimName: pictures } }]
