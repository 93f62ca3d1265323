# The systemd page on three machines, shop1 to shop3, each with systemd as PID 1.
# shellcheck shell=bash

boot() {
  local etc=$STATE/$1/root/etc
  mkdir -p "$etc"/{dotnet,systemd/system}
  echo root:x:0:0::/root:/bin/sh >"$etc/passwd"
  echo root:x:0: >"$etc/group"
  echo "$1" >"$etc/hostname"
  printf '%s\n' 'passwd: files systemd' 'group: files systemd' 'hosts: files' >"$etc/nsswitch.conf"
  printf '%s\n' '127.0.0.1 localhost' '10.77.0.1 shop1.example' '10.77.0.2 shop2.example' '10.77.0.3 shop3.example' >"$etc/hosts"
  printf '[Journal]\nReadKMsg=no\nAudit=\n' >"$etc/systemd/journald.conf"
  printf '[Manager]\nDefaultEnvironment=%s\n' "$(printf '"%s" ' "${LOG_SETTINGS[@]}")" >"$etc/systemd/system.conf"
  dotnet_root >"$etc/dotnet/install_location"
  touch "$etc/machine-id"

  create_machine "$1" "$TESTBED/boot-systemd" "$STATE/$1/root" "$STATE/work" "$(dotnet_root)"
  await 30 grep -qx systemd "/proc/$(init_of "$1")/comm"
  await 60 on "$1" systemctl is-active systemd-journald
  connect "$1" "${1#shop}"
}

# Stand-ins for the commands that need a terminal, a password or a server. The editor sets the member's name, and chooses
# TrustNetwork, because the machines' network is isolated.
create_operator_commands() {
  mkdir "$STATE/work/bin"
  cd "$STATE/work/bin"
  printf '#!/bin/sh\nexec "$@"\n' >sudo
  cat >sudoedit <<'END'
#!/bin/sh
sed -i -e "s/Failover__Member=.*/Failover__Member=n$(hostname | tr -dc 0-9)/" -e 's/^#Failover__TrustNetwork=/Failover__TrustNetwork=/' "$1"
END
  printf '#!/bin/sh\nexec /usr/bin/journalctl "$1" "$2" --lines 3\n' >journalctl
  cat >ssh <<END
#!/bin/bash
STATE=$STATE
. $TESTBED/machines.sh
on "\${1%.example}" sh -c "\${*:2}"
END
  chmod +x ./*
  ln -s "$STATE/work/cli/failover" failover
  export PATH=$STATE/work/bin:$PATH
}

is_service_ready() { on "$1" curl --fail --silent --max-time 2 127.0.0.1:8080/health/ready; }

service_state() { on shop1 curl --fail --silent --max-time 2 127.0.0.1:8080 | jq --exit-status --raw-output ".$1"; }

has_service_leader_after() { service_state leader && [ "$(service_state term)" -gt "$1" ]; }

settle_services() {
  local machine
  for machine in shop{1..3}; do await 90 is_service_ready "$machine"; done
  await 60 service_state leader
}

# check_services SINCE checks the journals after one change of leader or more.
check_services() {
  local machine
  settle_services
  for machine in shop{1..3}; do
    on "$machine" sh -c '/usr/bin/journalctl --sync && /usr/bin/journalctl --output cat' >"$STATE/records/$machine.log"
  done
  check_leaders "$1" 1 $MAX_GAP
}

# Removes all machines, and starts the one that connects the next ones.
reset_systemd_platform() {
  remove_machines
  use_platform systemd || true
  cp -r "$PROGRAMS/cli" "$STATE/work"
  create_operator_commands
  power_on_control
}

# upgrade_services TIME_LIMIT runs the manual's loop.
upgrade_services() { (cd "$STATE/work" && timeout "$1" bash -c "$(block deploy/systemd.md 'Rolling upgrade')"); }

main_process() { on "$1" systemctl show --value --property MainPID shop; }

# While the last machine's voter is down, the loop must wait before its first stop, so the time limit ends it.
check_upgrade_waits() {
  local before result=0
  before=$(main_process shop1; main_process shop2)
  on shop3 systemctl stop shop
  upgrade_services 15 || result=$?
  [ "$(main_process shop1; main_process shop2)" = "$before" ] || fail "The upgrade stopped a voter while n3 was down."
  [ "$result" -eq 124 ] || fail "The upgrade exited with code $result instead of waiting for n3."
  diff --recursive --brief "$PROGRAMS/web" "$STATE/shop1/root/opt/shop.next" || fail "The upgrade did not get as far as its first stop."
  on shop3 systemctl start shop
  settle_services
}

test_systemd() {
  local machine since term
  reset_systemd_platform
  for machine in shop{1..3}; do
    boot "$machine"
    cp -r "$PROGRAMS/released-web" "$STATE/$machine/root/opt/shop"
    follow "$machine" "$(block deploy/systemd.md systemd)"
  done
  settle_services

  cp -r "$PROGRAMS/web" "$STATE/work/publish"
  check_upgrade_waits

  since=$(now)
  upgrade_services 10m
  for machine in shop{1..3}; do cmp "$PROGRAMS/web/Failover.dll" "$STATE/$machine/root/opt/shop/Failover.dll"; done
  check_services "$since"

  # The unit restarts a member that crashes.
  machine=$(service_state leader | sed s/n/shop/)
  term=$(service_state term)
  since=$(now)
  kill_leader "$machine" "$(main_process "$machine")" "$term"
  await 60 has_service_leader_after "$term"
  check_services "$since"

  # A stop hands over, and leaves a data directory that the CLI finds intact.
  machine=$(service_state leader | sed s/n/shop/)
  since=$(now)
  follow "$machine" "$(block deploy/systemd.md 'Data directory')"
  [ "$(on "$machine" systemctl show --value --property Result shop)" = success ] || fail "The service did not stop cleanly."
  on "$machine" systemctl start shop
  check_services "$since"

  check_witness
  check_dedicated_voters
}

# failover.service takes the place of the third member, with its data directory.
check_witness() {
  local since machine
  cp -r "$PROGRAMS/cli" "$STATE/shop3/root/opt/failover"
  on shop3 sh -euc '
    systemctl disable --now shop
    cp -a /var/lib/private/shop /var/lib/private/failover
    install -D -m 600 /etc/shop/member.env /etc/failover/member.env
    install -m 644 deploy/systemd/failover.service /etc/systemd/system
    systemctl enable --now failover'
  settle_services

  # While the leader restarts, the majority needs the witness.
  machine=$(service_state leader | sed s/n/shop/)
  since=$(now)
  on "$machine" systemctl stop shop
  await 60 is_other_service_leading "$machine"
  on "$machine" systemctl start shop
  check_services "$since"
}

is_other_service_leading() {
  local other=shop1
  [ "$1" != shop1 ] || other=shop2
  on $other curl --fail --silent --max-time 2 127.0.0.1:8080 | jq --exit-status .isLeader
}

# Steps 4 to 7 of the production checklist, with voter.conf in place of step 6. The machine "control" is the workstation.
start_dedicated_voters() {
  local number root
  follow control "$(block deploy/production.md '4. Create the certificates')" "$(block deploy/production.md '5. Configure the voters')"
  for number in 1 2 3; do
    boot "shop$number"
    root=$STATE/shop$number/root
    cp -r "$PROGRAMS/cli" "$root/opt/failover"
    install -D -m 600 -t "$root/etc/failover" "$STATE"/work/{voter.json,certs/ca.crt,certs/n"$number".{crt,key}}

    # A member.env, which has another ClusterId, must be neither required nor read.
    [ "$number" != 3 ] || cp "$STATE/work/deploy/systemd/member.env" "$root/etc/failover"
    follow "shop$number" "$(block deploy/systemd.md 'Dedicated voters')"
  done
  on control mount --bind "$STATE/shop1/root/etc/hosts" /etc/hosts
  follow control "$(block deploy/production.md '7. Connect the CLI')"
}

is_voter_restarted() { [ "$(on "$1" systemctl show --value --property NRestarts failover)" -gt 0 ]; }

check_dedicated_voters() {
  cd "$STATE"
  reset_systemd_platform
  start_dedicated_voters
  await 60 on shop1 test -s /var/lib/failover/audit.jsonl

  on shop1 systemctl kill --signal KILL failover
  await 60 is_voter_restarted shop1
  await 60 on control curl --fail --silent --max-time 2 --cacert certs/ca.crt https://shop1.example:8443/health/ready
  await 60 on control failover status --check-voters
}
