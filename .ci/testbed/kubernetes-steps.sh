# The scenarios on Kubernetes. A step reuses the previous step's deployment if it is of the kind that it needs.
# shellcheck shell=bash

# A lost majority lasts until a pod has been recreated and resolved, which takes much longer than this. A lease is 2 s.
MAX_GAP=8

guide() { block deploy/kubernetes.md "$@"; }

field() { kube get pod "$1" --output "jsonpath={$2}"; }

node_of() { field "$1" .spec.nodeName; }

pod_addresses() {
  kube get pod --selector 'app in (shop, shop-worker)' --output json |
    jq --raw-output '.items[] | select(.metadata.deletionTimestamp == null) | .status.podIP // empty'
}

# Runs the CLI against all pods.
cli() {
  local token
  token=$(kube get secret shop-operators --output 'jsonpath={.data.admin}' | base64 -d)
  on control env FAILOVER_TOKEN="$token" FAILOVER_SERVERS="$(pod_addresses | sed 's,.*,http://&:8080,' | paste -sd,)" failover "$@"
}

election() { cli status --check --output json | jq --exit-status --raw-output ".elections[0].$1"; }

leader() { election leader.member; }

has_leader_after() { [ "$(election term)" -gt "$1" ]; }

has_voters() {
  cli status --output json | jq --exit-status "[.members[] | select(.isJoined | not)] | length == $1 and all(.session)"
}

is_ready() { on control curl --fail --silent --max-time 2 "$(field "$1" .status.podIP):8080/health/ready"; }

# Waits until three voters are ready, which includes their links to each other, and there is a leader.
settle() {
  local pod
  for pod in shop-{0..2}; do await 180 is_ready "$pod"; done
  kube wait --for=jsonpath='{.status.readyReplicas}'=3 statefulset/shop --timeout=2m >/dev/null
  await 60 has_voters 3
  await 60 leader
}

lead() { [ "$(leader)" = "$1" ] || cli hand-over jobs --target "$1" --yes >/dev/null; }

# uncomment PREFIX enables the manifests' variables whose names begin with the prefix.
uncomment() { sed -i "s/#\(- { name: $1\)/\1/" "$STATE"/work/deploy/kubernetes/*.yaml; }

# start_members KIND follows the manual's first start, with "embedded" or "dedicated" voters.
start_members() {
  case $1 in
    embedded) follow control "$(guide Kubernetes)" ;;
    dedicated) follow control "$(guide 'Dedicated voters')" 'kubectl rollout status deployment/shop-workers --timeout=5m' ;;
  esac
  settle
}

# deploy KIND [IMAGE] starts a new cluster with TrustNetwork.
deploy() {
  use_new_namespace
  echo "$*" >"$STATE/deployed"
  sed -i "s|image: shop:v1|image: ${2:-shop:v1}|" "$STATE"/work/deploy/kubernetes/*.yaml
  uncomment Failover__TrustNetwork
  start_members "$1"
}

ensure_deployed() { [ "$(cat "$STATE/deployed" 2>/dev/null)" = "$1" ] || deploy "$1"; }

# Prints the id of the pod's .NET process on its node.
process_of() {
  local container
  container=$(field "$1" '.status.containerStatuses[0].containerID')
  on "$(node_of "$1")" ctr --namespace k8s.io task list | awk -v id="${container#*//}" '$1 == id { print $2 }'
}

kill_leading_container() {
  local pod term
  pod=$(leader)
  term=$(election term)
  kill_leader "$(node_of "$pod")" "$(process_of "$pod")" "$term"
  await 60 has_leader_after "$term"
}

# restart.sh must wait, so the time limit ends it.
assert_restart_waits() {
  local result=0
  on control timeout "$1" sh deploy/kubernetes/restart.sh || result=$?
  [ -z "$(field shop-2 .metadata.deletionTimestamp)" ] || fail "restart.sh deleted shop-2 while shop-1 was down."
  [ "$result" -eq 124 ] || fail "restart.sh exited with code $result instead of waiting for shop-1."
}

test_first_start() {
  local since address
  since=$(now)
  deploy embedded
  check_leaders "$since" 0

  # The advertised address must resolve in another namespace.
  address=$(cli status --output json | jq --exit-status --raw-output '.members[0].address')
  address=${address#http://}
  kube run client --namespace default --image shop:v1 --image-pull-policy Never --restart Never --rm --attach --quiet \
    --command -- getent hosts "${address%%:*}"
}

test_kill() {
  local since
  ensure_deployed embedded
  since=$(now)
  for _ in 1 2 3; do
    kill_leading_container
    settle
  done
  check_leaders "$since" 3 $MAX_GAP
}

test_drain() {
  local since node
  ensure_deployed embedded
  lead shop-1
  node=$(node_of shop-1)
  since=$(now)
  follow control "$(guide 'Manage the voters')" "$(guide 'Drain a node')"
  kube uncordon "$node"
  settle
  check_leaders "$since" 1 $MAX_GAP
}

test_restart() {
  local since before
  ensure_deployed embedded
  since=$(now)
  before=$(pod_addresses)

  # As after Ctrl+C and a second run. Kubernetes reports the pod as ready while it terminates.
  kube delete pod shop-1 --wait=false
  assert_restart_waits 4

  on control sh deploy/kubernetes/restart.sh
  settle
  ! pod_addresses | grep -xF "$before" || fail "A pod kept its address."
  check_leaders "$since" 1 $MAX_GAP
}

is_voter_down() { cli status --output json | jq --exit-status --arg member "$1" '.voters.down | index($member)'; }

reports_rollback() { [[ $(kube logs "$1"; kube logs "$1" --previous) == *'was rolled back'* ]]; }

# The old pod can restart between the block's commands, and use up the permission to rejoin. The manual then repeats the block.
replace_volume() {
  local blocks=("$(guide 'Manage the voters')" "$(guide 'Replace a volume')")
  follow control "${blocks[@]}" && return
  await 60 reports_rollback shop-1
  follow control "${blocks[@]}"
}

test_replace_voter() {
  local since node volume process
  ensure_deployed embedded
  lead shop-0
  since=$(now)
  node=$(node_of shop-1)
  process=$(process_of shop-1)
  volume=$(kube get pv "$(kube get pvc data-shop-1 --output 'jsonpath={.spec.volumeName}')" --output 'jsonpath={.spec.local.path}')
  on "$node" sh -euc "kill -STOP $process; rm -r ${volume:?}/*; kill -KILL $process"
  await 60 is_voter_down shop-1

  replace_volume
  settle

  # Without shop-0, the majority needs the new voter.
  kill_leading_container
  settle
  check_leaders "$since" 1 $MAX_GAP
}

is_pending() { [ "$(field "$1" .status.phase)" = Pending ]; }

test_lost_node() {
  local since node term
  ensure_deployed embedded
  ensure_nodes 4
  lead shop-1
  node=$(node_of shop-1)
  term=$(election term)
  since=$(now)

  # The link goes first, so that the peers see silence instead of closed connections.
  on control ip link delete "$node"
  echo "$(now) killed in term $term" >>"$STATE/records/faults.log"
  power_off "$node"
  await 60 has_leader_after "$term"

  # Kubernetes still reports the pod as ready.
  assert_restart_waits 6
  ! follow control "$(guide 'Manage the voters')" "$(guide 'Drain a node')" || fail "The manual's drain ignored the lost voter."

  follow control "$(guide 'Replace a lost node')"
  await 180 is_pending shop-1
  follow control "$(guide 'Manage the voters')" "$(guide 'Replace a volume')"
  settle
  check_leaders "$since" 1 $MAX_GAP

  start_node "$node"
  kube wait --for=condition=Ready "node/$node" --timeout=2m
  kube taint node "$node" node.kubernetes.io/out-of-service-
}

test_scale() {
  local since
  ensure_deployed embedded
  ensure_nodes 5
  since=$(now)
  follow control "$(guide 'Manage the voters')" "$(guide 'Add or remove voters' 1)"
  await 60 has_voters 5
  lead shop-4
  follow control "$(guide 'Manage the voters')" "$(guide 'Add or remove voters' 2)"
  settle
  check_leaders "$since" 2 $MAX_GAP
}

test_recovery() {
  local since
  ensure_deployed embedded
  since=$(now)
  sed -i 's/claimName: data-shop-0/claimName: data-shop-2/' "$STATE/work/deploy/kubernetes/repair.yaml"
  for number in 1 2 3 4; do follow control "$(guide 'Recover from quorum loss' $number)"; done
  settle

  # The survivor is no longer needed.
  lead shop-2
  kill_leading_container
  settle
  check_leaders "$since" 2
}

test_upgrade() {
  local since
  deploy embedded shop:released
  since=$(now)
  cp "$REPOSITORY/deploy/kubernetes/shop.yaml" "$STATE/work/deploy/kubernetes"
  uncomment Failover__TrustNetwork
  follow control "$(guide Upgrades)"
  settle
  [ "$(kube get pod --output 'jsonpath={.items[*].spec.containers[0].image}')" = 'shop:v1 shop:v1 shop:v1' ] || fail "A pod was not upgraded."
  check_leaders "$since" 1 $MAX_GAP
}

# assert_port_check EXIT_CODE TEXT runs the manual's check, which must print the text for each of the three voters and two workers.
assert_port_check() {
  local output result=0
  output=$(follow control "$(guide 'Check the cluster port')" 2>&1) || result=$?
  echo "$output"
  [ "$result" -eq "$1" ] || fail "The port check exited with code $result instead of $1."
  [ "$(grep -cF "$2" <<<"$output")" -eq 5 ] || fail "The port check did not report '$2' for every member."
}

# firewall ARGUMENT... runs iptables on every node.
firewall() {
  local node
  for node in $(kube get node --output 'jsonpath={.items[*].metadata.name}'); do on "$node" iptables --wait "$@"; done
}

# This cluster's network plugin ignores NetworkPolicies, so a firewall stands in for one that enforces them.
check_port_check() {
  assert_port_check 1 'port 7101 is open'

  firewall --new-chain members-only
  firewall --append members-only --source "$(pod_addresses | paste -sd,)" --jump RETURN
  firewall --append members-only --protocol tcp --dport 7101 --jump DROP
  firewall --insert FORWARD --source 10.78.0.0/16 --jump members-only
  assert_port_check 0 'port 7101 is closed'

  # A pod that reaches no port at all proves nothing.
  firewall --append members-only --protocol tcp --dport 8080 --jump REJECT
  assert_port_check 1 'port 8080 does not connect'

  firewall --delete FORWARD --source 10.78.0.0/16 --jump members-only
  firewall --flush members-only
  firewall --delete-chain members-only
}

test_dedicated() {
  local since term
  ensure_deployed dedicated
  check_port_check
  since=$(now)
  kill_leading_container
  term=$(election term)

  on control sh deploy/kubernetes/restart.sh
  settle
  [ "$(election term)" = "$term" ] || fail "Restarting the voters ended the worker's leadership."
  kube exec shop-1 -- failover audit verify --file /data/audit.jsonl
  check_leaders "$since" 1 $MAX_GAP
}

# roll_out STRATEGY_PATCH IMAGE AUTOMATIC_HANDOVER deploys another image to the workers by the manual's recipe.
roll_out() {
  local term
  term=$(election term)
  cli policy set jobs --name operator-approved --automatic-handover "$3" --reason test --yes >/dev/null
  kube patch deployment shop-workers --patch "{\"spec\": {\"strategy\": $1}}"
  sed -i "s|image: shop:[a-z0-9]*|image: $2|" "$STATE/work/deploy/kubernetes/workers.yaml"
  follow control "$(guide 'Manage the voters')" "$(block operations/approving-promotions.md 'Deploy under approval')"
  has_leader_after "$term"
}

test_approval() {
  local since rolling='{"type": "RollingUpdate"}' stop_first='{"type": "Recreate", "rollingUpdate": null}'
  ensure_deployed dedicated
  since=$(now)
  roll_out "$rolling" shop:released false
  roll_out "$rolling" shop:v1 true
  roll_out "$stop_first" shop:released true
  roll_out "$stop_first" shop:v1 false
  check_leaders "$since" 4

  # The next step must not inherit the policy.
  echo used >"$STATE/deployed"
}

# assert_secret NAME FILE... checks that the Secret has exactly these files, and that none of them contains the CA's key.
assert_secret() {
  local secret files
  secret=$(kube get secret "$1" --output json)
  files=$(jq --raw-output '.data | keys | join(" ")' <<<"$secret")
  [ "$files" = "${*:2}" ] || fail "The Secret $1 has the files $files."
  jq --exit-status --rawfile key "$STATE/work/certs/ca.key" 'all(.data[]; @base64d | contains($key) | not)' <<<"$secret" >/dev/null ||
    fail "The Secret $1 contains ca.key."
}

has_renewed() { [[ $(kube logs "$1") == *'New connections use the certificate'* ]]; }

test_tls() {
  local since pod term
  use_new_namespace
  echo tls >"$STATE/deployed"
  since=$(now)
  follow control "$(guide TLS)"
  uncomment Failover__Tls

  # These voters never lead, so a leader proves that a worker has joined.
  start_members dedicated
  term=$(election term)

  follow control "$(guide TLS)"
  assert_secret shop-tls ca.crt shop-{0..2}.{crt,key}
  assert_secret shop-workers-tls ca.crt joined.{crt,key}
  for pod in $(kube get pod --output name); do await 300 has_renewed "$pod"; done
  [ "$(election term)" = "$term" ] || fail "The renewal ended the worker's leadership."

  # Open connections keep the old certificates. New voters and a restarted worker need new connections.
  ensure_nodes 5
  follow control "$(guide TLS | sed 's/shop-2/& shop-3 shop-4/')" "$(guide 'Manage the voters')" "$(guide 'Add or remove voters' 1)"
  await 60 has_voters 5
  pod=$(leader)
  kill_leading_container
  await 180 is_ready "$pod"
  check_leaders "$since" 1 $MAX_GAP
}
