# The uploaded pictures. Several Pods write to the volume, so its storage class must support ReadWriteMany, for example NFS, EFS or Azure Files. To use an S3
# bucket instead, set Pictures__Bucket in the overlay. See the components volume and bucket.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pictures
  labels: { app.kubernetes.io/name: pictures }
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 20Gi } }
