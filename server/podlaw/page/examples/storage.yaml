# Container tools has no limit on local storage, but shares the limit of container potato.
apiVersion: v1
kind: Pod
metadata:
  name: potato
  namespace: shop
spec:
  containers:
  - name: tools
    image: example.com/shop/tools:1
    resources:
      requests: {ephemeral-storage: 14Gi}
    volumeMounts:
    - {name: cache, mountPath: /cache}
  - name: potato
    image: example.com/shop/potato:1
    resources:
      requests: {ephemeral-storage: 2Gi}
      limits: {ephemeral-storage: 6Gi}
  volumes:
  - name: cache
    emptyDir: {sizeLimit: 14Gi}
