# A machine is an init process with its own network, mount, PID, UTS, IPC and cgroup namespaces. No machine has a route to the host, and
# machine-wide kernel settings are read-only in it. Its files are in $STATE/MACHINE.
# shellcheck shell=bash

fail() {
  echo "$*" >&2
  exit 1
}

# await SECONDS COMMAND... repeats the command until it succeeds. The time limit only detects hangs.
await() {
  local end=$((SECONDS + $1)) output
  shift
  until output=$("$@" 2>&1); do
    [ $SECONDS -lt $end ] || fail "Timed out: $*"$'\n'"$output"
    sleep 0.5
  done
}

# use_platform NAME succeeds if that platform is running. Otherwise it removes any other one, and prepares the state for this one.
use_platform() {
  [ "$(cat "$STATE/platform" 2>/dev/null)" != "$1" ] || return 0
  remove_machines
  echo "$1" >"$STATE/platform"
  mkdir "$STATE"/{images,records,work}
  cp -r "$REPOSITORY/deploy" "$STATE/work"
  rm -f "$STATE/work/deploy/docker/.env"

  # A subtree below our own group in the cgroup v2 hierarchy. Any v1 hierarchies stay untouched.
  mktemp -d "$(findmnt -nf -t cgroup2 -o TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/failover-XXXXXX" >"$STATE/cgroup"
  return 1
}

# The start time is recorded with the process id, so that a reused id is never signalled.
start_time() { cut -d' ' -f22 "/proc/$1/stat" 2>/dev/null; }

init_of() {
  local pid time
  [ -f "$STATE/$1/init" ] && read -r pid time <"$STATE/$1/init" && [ "$(start_time "$pid")" = "$time" ] && echo "$pid"
}

# on MACHINE COMMAND... runs the command in all namespaces of the machine.
on() (
  pid=$(init_of "$1") || fail "$1 is not running."
  cgroup=$(<"$STATE/cgroup")/$1

  # systemd moves itself into a child group, and manages the others.
  [ ! -d "$cgroup/init.scope" ] || cgroup+=/init.scope
  echo $BASHPID >"$cgroup/cgroup.procs"
  unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
  exec nsenter --target "$pid" --net --mount --pid --uts --ipc --cgroup env --chdir="$STATE/work" -- "${@:2}"
)

# daemon MACHINE NAME COMMAND... starts the command in the background. It ends with the machine.
daemon() {
  # shellcheck disable=SC2016
  on "$1" sh -c '"$@" </dev/null >>"$0.log" 2>&1 &' "$STATE/$1/$2" "${@:3}"
}

# create_machine MACHINE COMMAND... creates the namespaces, with the command as PID 1.
create_machine() {
  local home=$STATE/$1 cgroup parent pid
  cgroup=$(<"$STATE/cgroup")/$1
  mkdir -p "$home" "$cgroup"
  (
    echo $BASHPID >"$cgroup/cgroup.procs"
    exec setsid unshare --net --mount --pid --uts --ipc --cgroup --fork --mount-proc --propagation private "${@:2}"
  ) </dev/null >"$home/init.log" 2>&1 &
  parent=$!
  disown
  await 30 ps --ppid $parent
  pid=$(($(ps -o pid= --ppid $parent)))
  echo "$pid $(start_time $pid)" >"$home/init"
}

# power_on MACHINE starts a machine that shares the host's files, except that it has its own /run, /var/lib and /var/log.
power_on() {
  local home=$STATE/$1
  mkdir -p "$home"/{lib,log}
  create_machine "$1" pause
  await 30 grep -qx pause "/proc/$(init_of "$1")/comm"
  on "$1" sh -eu -s "$1" "$home" <<'END'
hostname "$1"
ip link set lo up
# Only /proc/sys/net stays writable, because it belongs to the network namespace.
umount --recursive /sys
mount -t sysfs -o ro sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount --bind /proc/sys/net /proc/sys/net
mount --rbind /proc/sys /proc/sys
mount -o remount,bind,ro /proc/sys
mount --bind /dev/null /dev/kmsg
mount --bind /dev/null /etc/resolv.conf
mount -t tmpfs tmpfs /run
mount --bind "$2/lib" /var/lib
mount --bind "$2/log" /var/log
# The kubelet requires these values. It gets private files, so that the real settings stay as they are.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp -p /run)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
mount --make-rshared /
END
}

# The machine "control" is 10.77.0.100, and has the bridge that connects the others. It has no default route, so no packet can leave.
power_on_control() {
  power_on control
  on control sh -euc '
    ip link add lan address 02:00:00:00:00:64 up type bridge
    ip address add 10.77.0.100/24 dev lan'
}

# connect MACHINE N attaches the machine to the bridge as 10.77.0.N.
connect() {
  nsenter --target "$(init_of control)" --net ip link add "$1" up master lan type veth peer name eth0 netns "$(init_of "$1")"
  nsenter --target "$(init_of "$1")" --net sh -euc "ip address add 10.77.0.$2/24 dev eth0; ip link set eth0 up"
}

# power_off MACHINE ends its init process. The kernel then ends the rest of its PID namespace, and removes its mounts and links.
power_off() {
  local pid cgroup
  cgroup=$(<"$STATE/cgroup")/$1
  if pid=$(init_of "$1"); then kill -KILL "$pid"; fi
  if [ -d "$cgroup" ]; then
    await 60 grep -qx 'populated 0' "$cgroup/cgroup.events"
    find "$cgroup" -depth -type d -exec rmdir {} +
  fi
  rm -f "$STATE/$1/init"
}

remove_machines() {
  local cgroup machine
  if [ -s "$STATE/cgroup" ]; then
    cgroup=$(<"$STATE/cgroup")
    for machine in $(find "$cgroup" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | sort -r); do power_off "$machine"; done
    rmdir "$cgroup"
  fi
  find "$STATE" -mindepth 1 -maxdepth 1 -exec rm -rf --one-file-system {} +
}

# keep_logs FOLDER copies the logs of the platform and the members.
keep_logs() {
  mkdir -p "$1"
  (cd "$STATE" && { find . -maxdepth 2 -name '*.log' && find records -mindepth 2 -name '*.log'; } | xargs -r cp --parents -t "$1")
}
