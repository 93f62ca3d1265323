# The web sample logs when its leader service starts and stops. These functions collect those logs in $STATE/records, and check them.
# shellcheck shell=bash

# With these settings, each message is one line with the time at which the member logged it.
LOG_SETTINGS=(
  Logging__Console__FormatterName=systemd
  Logging__Console__FormatterOptions__UseUtcTimestamp=true
  'Logging__Console__FormatterOptions__TimestampFormat=yyyy-MM-ddTHH:mm:ss.ffffff '
)

now() { date --utc +%FT%T.%6N; }

# collect_logs MACHINE PATTERN links the files in the matching folders, so that a log outlives its container.
collect_logs() {
  # shellcheck disable=SC2016
  daemon "$1" collector sh -c 'while sleep 0.5; do for folder in $0; do cp -aln "$folder/." "$1" 2>/dev/null; done; done' "$2" "$STATE/records"
}

# kill_leader MACHINE PID TERM sends SIGKILL, and records the end of the term, which the leader cannot do.
kill_leader() {
  # shellcheck disable=SC2016
  on "$1" sh -c 'time=$(date --utc +%FT%T.%6N); kill -KILL "$0"; echo "$time killed in term $1"' "$2" "$3" >>"$STATE/records/faults.log"
}

# check_leaders SINCE CHANGES [MAX_GAP] checks that no leaders overlapped, that the leader changed at least CHANGES times since that time,
# and that no gap between two leaders was longer than MAX_GAP seconds. It prints the time without a leader.
check_leaders() {
  local arguments=("$STATE/records" --since "$1" --changes "$2") end=$((SECONDS + 10))
  [ -z "${3:-}" ] || arguments+=(--max-gap "$3")

  # A log can arrive a moment after the member has responded.
  until python3 "$TESTBED/leaders.py" "${arguments[@]}" 2>"$STATE/leaders.error"; do
    [ $SECONDS -lt $end ] || fail "$(<"$STATE/leaders.error")"
    sleep 1
  done
}
