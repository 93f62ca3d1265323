# Three voters, each with its own volume and node. See docs/deploy/kubernetes.md.
# Replace the image, choose TLS or TrustNetwork below, then run:
#   kubectl create secret generic shop-operators --from-literal=admin="$(openssl rand -hex 16)"
#   kubectl apply -f deploy/kubernetes/shop.yaml
apiVersion: v1
kind: Service
metadata:
  name: shop-members
  labels: { app: shop }
spec:
  clusterIP: None
  publishNotReadyAddresses: true # Voters and operators must reach the pods before they are ready, and during an outage.
  selector: { app: shop }
  ports:
    - { name: cluster, port: 7101 }
    - { name: http, port: 8080 }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  labels: { app: shop }
spec:
  # Without a majority no pod is ready, so this Service has no endpoints. If the application can serve requests without a leader, add
  # "publishNotReadyAddresses: true". Pods then also receive requests while they start.
  selector: { app: shop }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  labels: { app: shop }
spec:
  serviceName: shop-members
  replicas: 3
  podManagementPolicy: Parallel # No pod is ready until all run, so OrderedReady would never start the second one.
  updateStrategy:
    # With Parallel, a RollingUpdate can delete a pod while another is down, which loses the majority. Use restart.sh instead.
    type: OnDelete
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      terminationGracePeriodSeconds: 45 # Longer than preStop plus the host's shutdown timeout of 30 s.
      shareProcessNamespace: true # Otherwise .NET is PID 1, which ignores a SIGTERM that arrives early in its startup.
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654 # The user "app" of the .NET images.
        fsGroup: 1654
        seccompProfile: { type: RuntimeDefault }
      affinity: # A node with two voters would be a single point of failure. Remove this only on a single-node test cluster.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: shop }
      containers:
        - name: shop
          image: shop:v1 # Give each build a new tag. With "latest", a container that restarts would upgrade itself.
          imagePullPolicy: IfNotPresent
          ports:
            - { name: http, containerPort: 8080 }
            - { name: cluster, containerPort: 7101 }
          env:
            # Change this before the first start: data directories and certificates are bound to it.
            # It must be the same in shop.yaml and workers.yaml.
            - { name: Failover__ClusterId, value: failover }
            - name: Failover__Member
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # One value, because separate keys would be merged with a list in the image's settings file.
            - name: Failover__Members
              value: "shop-0=shop-0.shop-members:7101,shop-1=shop-1.shop-members:7101,shop-2=shop-2.shop-members:7101"
            # Keep Members as it is when you scale up. A further pod joins, and "failover members add" records this address.
            - { name: Failover__ClusterAddress, value: "$(Failover__Member).shop-members:7101" }
            - { name: Failover__ListenAddress, value: "*:7101" } # IPv4 and IPv6.
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            # Clients are redirected here while this pod leads, so it must resolve in their namespaces as well.
            - { name: Failover__AdvertisedAddress, value: "http://$(Failover__Member).shop-members.$(POD_NAMESPACE).svc:8080" }
            - { name: Failover__DataDirectory, value: /data }
            - { name: AuditTrail__File, value: /data/audit.jsonl } # The application passes this to AddAuditFile.
            # The member starts only after you have chosen how to protect port 7101. For mutual TLS, create the Secret shop-tls
            # (docs/deploy/kubernetes.md#tls), and uncomment the next three lines.
            #- { name: Failover__Tls__Certificate, value: "/tls/$(Failover__Member).crt" }
            #- { name: Failover__Tls__Key, value: "/tls/$(Failover__Member).key" }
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
          # The application must call AddFailoverVoterLinks, so that a new pod is ready only when every voter's DNS cache has its address.
          # restart.sh and the PodDisruptionBudget rely on that.
          readinessProbe: # Fails on every pod while the voters have no majority.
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
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /tls, readOnly: true } # With subPath, the pod would not receive renewed certificates.
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          secret: { secretName: shop-tls, optional: true } # Not needed with TrustNetwork.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: shop }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: { app: shop }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app: shop }
        - podSelector:
            matchLabels: { app: shop-worker } # The non-voting members of workers.yaml.
      ports:
        - { port: 7101 }
    - ports:
        - { port: 8080 }
