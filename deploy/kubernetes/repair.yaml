# A pod with the CLI and one voter's volume, for "failover doctor" and "failover recover". Stop that voter first, and set claimName to its
# volume. See docs/deploy/kubernetes.md.
apiVersion: v1
kind: Pod
metadata:
  name: shop-repair
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: # The same as in shop.yaml, so that the voter can read what the CLI writes.
    runAsNonRoot: true
    runAsUser: 1654
    fsGroup: 1654
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: repair
      image: shop:v1 # The image that the voter runs.
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: { drop: [ALL] }
        readOnlyRootFilesystem: true
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: tmp, mountPath: /tmp }
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data-shop-0 }
    - name: tmp
      emptyDir: {}
