#!/bin/sh
# Restarts the voters one at a time, which applies a changed pod template. It deletes a pod only while all others are ready.
# Readiness must include the links between the voters: see docs/deploy/kubernetes.md#dns-caching.
# Usage: restart.sh [STATEFULSET]
set -eu
name=${1:-shop}
last=$(($(kubectl get statefulset "$name" --output 'jsonpath={.spec.replicas}') - 1))

# Waits until the pod exists and is ready. "kubectl wait" fails at once if the pod has not been recreated yet.
await() {
  tries=0
  until kubectl wait --for=condition=Ready "pod/$name-$1" --timeout=5s >/dev/null 2>&1; do
    tries=$((tries + 1))
    [ "$tries" -lt 60 ] || { echo "$name-$1 is not ready. Fix it, then run this script again." >&2; exit 1; }
    sleep 1
  done
}

for pod in $(seq "$last" -1 0); do
  for other in $(seq 0 "$last"); do
    [ "$other" = "$pod" ] || await "$other"
  done
  kubectl delete pod "$name-$pod"
  await "$pod"
done
