#!/bin/sh
# Restarts the voters one at a time, which applies a changed pod template. It deletes a pod only while all others are ready.
# Readiness must include the links between the voters: see docs/deploy/kubernetes.md#dns-caching.
# Requires the permissions to get the StatefulSet, to get and delete its pods, and to get pods/proxy.
# Usage: restart.sh [STATEFULSET]
set -eu
name=${1:-shop}

field() { kubectl get "$1" --output "jsonpath={$2}"; }

replicas=$(field "statefulset/$name" .spec.replicas)
namespace=$(field "statefulset/$name" .metadata.namespace)
port=$(field "statefulset/$name" '.spec.template.spec.containers[*].ports[?(@.name=="http")].containerPort')
[ -n "$port" ] || { echo "No container of $name has a port named http. Give that name to the port of /health/ready." >&2; exit 1; }

# The Ready condition is not enough. It stays true while a pod terminates, and for almost a minute after its node has died.
check_pod() {
  phase=$(field "pod/$1" .status.phase) || return 1
  [ "$phase" = Running ] || { echo "It is $phase."; return 1; }
  kubectl get --request-timeout=5s --raw "/api/v1/namespaces/$namespace/pods/$1:$port/proxy/health/ready" >/dev/null || return 1
  deleted=$(field "pod/$1" .metadata.deletionTimestamp) || return 1
  [ -z "$deleted" ] || { echo "It is terminating."; return 1; }
}

# Checks all pods except the given one in a single pass, so that no result is old when the next pod is deleted.
check_others() {
  for other in $(seq 0 $((replicas - 1))); do
    [ "$other" != "$1" ] || continue
    problem=$(check_pod "$name-$other" 2>&1) || { unready=$name-$other; return 1; }
  done
}

await_others() {
  deadline=$(($(date +%s) + 300))
  reported=
  until check_others "$1"; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      echo "$unready is not ready. Fix it, then run this script again. $problem" >&2
      exit 1
    fi
    [ "$reported" = "$unready" ] || echo "Waiting for $unready. $problem"
    reported=$unready
    sleep 1
  done
}

for pod in $(seq $((replicas - 1)) -1 0); do
  await_others "$pod"
  kubectl delete pod "$name-$pod"
done
await_others none
