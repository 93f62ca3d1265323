# Any number of non-voting members, which join the voters of shop.yaml or voters.yaml. They can lead, and need no volume.
# Replace the image, make the same choice of TLS or TrustNetwork as for the voters, then run:
#   kubectl apply -f deploy/kubernetes/workers.yaml
apiVersion: v1
kind: Service
metadata:
  name: shop-workers
  labels: { app: shop-worker }
spec:
  selector: { app: shop-worker }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-workers
  labels: { app: shop-worker }
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop-worker }
  template:
    metadata:
      labels: { app: shop-worker }
    spec:
      terminationGracePeriodSeconds: 45 # Longer than preStop plus the host's shutdown timeout of 30 s.
      shareProcessNamespace: true # Otherwise .NET is PID 1, which ignores a SIGTERM that arrives early in its startup.
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654 # The user "app" of the .NET images.
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: shop
          image: shop:v1 # Give each build a new tag. With "latest", a container that restarts would upgrade itself.
          imagePullPolicy: IfNotPresent
          ports:
            - { name: http, containerPort: 8080 }
            - { name: cluster, containerPort: 7101 }
          env:
            # Change this before the first start: data directories and certificates are bound to it.
            # It must be the same as in the voters' manifest.
            - { name: Failover__ClusterId, value: failover }
            - name: Failover__Member
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # One value, because separate keys would be merged with a list in the image's settings file.
            - name: Failover__Join
              value: "shop-0=shop-0.shop-members:7101,shop-1=shop-1.shop-members:7101,shop-2=shop-2.shop-members:7101"
            - { name: Failover__ListenAddress, value: "*:7101" } # IPv4 and IPv6.
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            # Clients are redirected here while this pod leads. With IPv6, use "http://[$(POD_IP)]:8080".
            - { name: Failover__AdvertisedAddress, value: "http://$(POD_IP):8080" }
            - { name: Failover__DataDirectory, value: "" } # Overrides the image's /data, because a worker stores nothing.
            # The member starts only after you have chosen how to protect port 7101. For mutual TLS, create the Secret shop-workers-tls
            # (docs/deploy/kubernetes.md#tls), and uncomment the next three lines.
            #- { name: Failover__Tls__Certificate, value: /tls/joined.crt }
            #- { name: Failover__Tls__Key, value: /tls/joined.key }
            #- { name: Failover__Tls__Authority, value: /tls/ca.crt }
            # Or uncomment the next line, but only if your cluster enforces the NetworkPolicy below. Otherwise any pod can join the
            # cluster and stop its leaders. Run check-port.sh after the start.
            #- { name: Failover__TrustNetwork, value: "true" }
            - name: Operators__admin # The CLI's token. Without the Secret, the management API rejects all requests.
              valueFrom: { secretKeyRef: { name: shop-operators, key: admin, optional: true } }
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 1
            failureThreshold: 300 # Allows for a slow start on a busy node.
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            timeoutSeconds: 5
          # Fails on every pod while the voters have no majority. If the application can serve requests without a leader, exclude
          # Failover's checks from this endpoint, except failover-key-sources. See docs/deploy/kubernetes.md#probes.
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 2
          lifecycle:
            preStop: # Requests keep arriving until every node has removed this pod from its Services.
              sleep: { seconds: 5 }
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { memory: 512Mi } # No CPU limit, because a throttled leader can lose its lease.
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /tls, readOnly: true } # With subPath, the pod would not receive renewed certificates.
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          secret: { secretName: shop-workers-tls, optional: true } # Not needed with TrustNetwork.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-workers
spec:
  podSelector:
    matchLabels: { app: shop-worker }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app: shop }
      ports:
        - { port: 7101 }
    - ports:
        - { port: 8080 }
