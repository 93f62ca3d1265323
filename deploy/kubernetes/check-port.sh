#!/bin/sh
# Checks that a pod without labels cannot reach the members' cluster port, as TrustNetwork requires. Exits with code 0 only in that case.
# See docs/deploy/kubernetes.md#check-the-cluster-port.
# Requires the permissions to list, watch, get, create and delete pods, and to use pods/exec.
set -eu
image=mcr.microsoft.com/dotnet/aspnet:11.0 # Any image with bash, sleep and timeout.

for_members() { kubectl "$@" pod --selector 'app in (shop, shop-worker)' --field-selector status.phase=Running; }

# The port of a member that has not started would look closed.
for_members wait --for=condition=Ready --timeout=5m >/dev/null
members=$(for_members get --output 'jsonpath={range .items[*]}{.metadata.name}={.status.podIP} {end}')
[ -n "$members" ] || { echo "No member is running in this namespace." >&2; exit 1; }

pod=$(kubectl create --output name --filename - <<END
apiVersion: v1
kind: Pod
metadata:
  generateName: shop-check-port-
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: { runAsNonRoot: true, runAsUser: 1654, seccompProfile: { type: RuntimeDefault } }
  containers:
    - name: check
      image: $image
      command: [sleep, "3600"]
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
END
)
trap 'kubectl delete "$pod" --wait=false >/dev/null' EXIT
trap 'exit 1' INT TERM
kubectl wait --for=condition=Ready "$pod" --timeout=5m >/dev/null

# The pod decides the result, so that a failure of kubectl cannot look like a closed port.
# shellcheck disable=SC2016,SC2086
kubectl exec "$pod" -- bash -c '
  connects() { timeout 5 bash -c "exec 3<>/dev/tcp/$1/$2" 2>/dev/null; }
  result=0
  for member; do
    name=${member%=*} address=${member#*=}
    if connects "$address" 7101; then
      echo "$name: port 7101 is open to other pods, which can join the cluster and stop its leaders unless it requires TLS."
      result=1
    elif connects "$address" 8080; then
      echo "$name: port 8080 connects, and port 7101 is closed."
    else
      echo "$name: port 8080 does not connect, so the check proves nothing. The pod may have stopped, or another policy applies."
      result=1
    fi
  done
  exit $result' check $members
