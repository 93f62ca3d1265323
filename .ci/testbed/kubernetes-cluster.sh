# A Kubernetes cluster. The machine "control" runs the control plane and kubectl, and routes between the nodes. Node N is 10.77.0.N, its
# pods are in 10.78.N.0/24, and it has its own DNS cache. All components share one token, and the kubelets accept anonymous requests,
# so never connect these machines to a network.
# shellcheck shell=bash

kube() { on control kubectl "$@"; }

start_kubernetes() {
  local token node
  if use_platform kubernetes; then return; fi
  cd "$STATE/work"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 7 -subj /CN=test -addext subjectAltName=IP:10.77.0.100 \
    -keyout key.pem -out cert.pem 2>/dev/null
  openssl pkey -in key.pem -pubout -out public.pem
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >tokens.csv
  cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{ name: test, context: { cluster: test, user: admin } }]
clusters: [{ name: test, cluster: { server: "https://10.77.0.100:6443", certificate-authority: "$PWD/cert.pem" } }]
users: [{ name: admin, user: { token: "$token" } }]
END

  power_on_control
  on control sh -euc '
    echo 1 >/proc/sys/net/ipv4/ip_forward
    echo 0 | tee /proc/sys/net/ipv4/conf/*/send_redirects >/dev/null'
  daemon control etcd nice etcd --data-dir /var/lib/etcd --unsafe-no-fsync --log-level warn
  daemon control kube-apiserver nice kube-apiserver --etcd-servers http://127.0.0.1:2379 \
    --bind-address 10.77.0.100 --advertise-address 10.77.0.100 --service-cluster-ip-range 10.79.0.0/24 \
    --tls-cert-file cert.pem --tls-private-key-file key.pem --token-auth-file tokens.csv --authorization-mode RBAC \
    --service-account-issuer test --service-account-key-file public.pem --service-account-signing-key-file key.pem \
    --kubelet-preferred-address-types InternalIP
  create_images
  await 300 kube get --raw /readyz
  daemon control kube-controller-manager nice kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --service-account-private-key-file key.pem --root-ca-file cert.pem --flex-volume-plugin-dir /var/lib/volume-plugins
  daemon control kube-scheduler nice kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  collect_logs control "$STATE/node*/log/pods"

  kube create --filename - >/dev/null <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: local, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for node in node{1..3}; do start_node "$node"; done
  await 300 kube wait --for=condition=Ready node node{1..3}
}

create_images() {
  tar --create --dereference --directory "$TOOLS/bin" --file "$STATE/pause.tar" pause
  archive pause:local '{"Entrypoint": ["/pause"], "User": "65535:65535"}' "$STATE/pause.tar" >"$STATE/images/pause.tar"
  create_base_layer
  archive mcr.microsoft.com/dotnet/aspnet:11.0 "{\"Env\": $(base_environment)}" "$STATE/base.tar" >"$STATE/images/aspnet.tar"
  create_image shop:v1 Dockerfile /app=web /cli=cli
  create_image shop:released Dockerfile /app=released-web
  create_image failover:v1 failover.Dockerfile /app=cli
}

# start_node NODE adds a node, or restarts one with its disks.
start_node() {
  local number=${1#node} home=$STATE/$1 file disk
  power_on "$1"
  connect "$1" "$number"
  on control ip route replace "10.78.$number.0/24" via "10.77.0.$number"
  on "$1" sh -euc "
    ip route add default via 10.77.0.100
    ip route add blackhole 10.78.$number.0/24
    echo 1 >/proc/sys/net/ipv4/ip_forward"
  mkdir -p "$home/cni"
  for file in containerd.toml kubelet.yaml kube-proxy.yaml Corefile cni/pods.conflist; do
    sed "s|@N@|$number|g; s|@TOOLS@|$TOOLS|g; s|@STATE@|$STATE|g" "$TESTBED/node/${file#cni/}" >"$home/$file"
  done

  # containerd does not run under nice, which the pods would inherit.
  daemon "$1" containerd containerd --config "$home/containerd.toml"
  await 60 on "$1" ctr version
  if [ ! -d "$home/lib/disks" ]; then
    for file in "$STATE"/images/*.tar; do on "$1" ctr --namespace k8s.io images import "$file" >/dev/null; done

    # There is no provisioner, so each node offers ten local volumes. They belong to root, as new disks do. None is used twice.
    mkdir -p "$home"/lib/disks/{0..9}/lost+found
    for disk in {0..9}; do sed "s|@N@|$number|g; s|@DISK@|$disk|g" "$TESTBED/node/volume.yaml"; done |
      kube create --filename - >/dev/null
  fi

  daemon "$1" kubelet nice kubelet --config "$home/kubelet.yaml" --kubeconfig "$KUBECONFIG" --node-ip "10.77.0.$number" \
    --volume-plugin-dir /var/lib/volume-plugins
  daemon "$1" kube-proxy nice kube-proxy --config "$home/kube-proxy.yaml"
  daemon "$1" coredns coredns -conf "$home/Corefile"
}

# ensure_nodes COUNT starts the nodes up to that number that are not running.
ensure_nodes() {
  local node
  for node in $(seq -f node%g "$1"); do
    init_of "$node" >/dev/null || start_node "$node"
    await 300 kube wait --for=condition=Ready "node/$node"
  done
}

# Deletes the previous scenario's pods and records, and makes a new namespace the default.
use_new_namespace() {
  local namespace=test-$RANDOM
  start_kubernetes
  if [ -e "$STATE/deployed" ]; then
    kube delete statefulset,deployment --all --wait=false >/dev/null
    kube delete pod --all --grace-period=1 >/dev/null

    # The kubelet keeps a deleted pod's logs for a while, and the collector would link them again.
    rm -rf "$STATE"/node*/log/pods/*
    rm -rf "$STATE"/records/*
  fi

  cp -r "$REPOSITORY/deploy/kubernetes" "$STATE/work/deploy"
  kube create namespace "$namespace" >/dev/null
  kube label namespace "$namespace" pod-security.kubernetes.io/{enforce,warn}=restricted >/dev/null
  kube config set-context --current --namespace "$namespace" >/dev/null
  await 60 kube get serviceaccount default
}
