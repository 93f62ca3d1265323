# Runs the manual's command blocks as they are printed.
# shellcheck shell=bash

# block PAGE HEADING [N] prints the Nth "sh" block between the heading and the next one. The default is the first.
block() {
  awk -v heading="$2" -v wanted="${3:-1}" '
    /^ *```/ {
      if (is_printing) exit
      is_code = !is_code
      is_printing = is_code && is_section && /```sh$/ && ++count == wanted
      next
    }
    !is_code && sub(/^#+ /, "") { is_section = $0 == heading }
    is_printing { print; found = 1 }
    END { exit !found }' "$REPOSITORY/docs/$1" || fail "docs/$1 has no block ${3:-1} under '$2'."
}

# What an operator does by hand: confirm the prompts, and end the background jobs.
OPERATOR=$(
  cat <<'END'
trap 'jobs -p | xargs -r kill 2>/dev/null' EXIT
failover() {
  case "$*" in
    "members "?* | approve* | balance* | policy*) command failover "$@" --yes ;;
    *) command failover "$@" ;;
  esac
}
kubectl() {
  case $1 in
    exec) command kubectl "$@" --yes ;;
    port-forward) exec kubectl "$@" ;; # It runs in the background, and must be the job that is ended.
    *) command kubectl "$@" ;;
  esac
}
END
)

# follow MACHINE BLOCK... runs the blocks in one shell, and stops after the first that fails.
follow() {
  local script=$OPERATOR text
  for text in "${@:2}"; do
    [ -n "$text" ] || fail "A block of the manual is missing."
    script+=$'\n{\n'"$text"$'\n} || exit'
  done
  on "$1" timeout 10m bash -c "$script"
}
