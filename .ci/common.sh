# Shared by run and long: installs what the tests need, runs them, and counts the results.
# shellcheck shell=bash
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 1

export CI=true DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1
export FAILOVER_TEST_LEVEL=${FAILOVER_TEST_LEVEL:-ci}
if [[ ! ${FAILOVER_TEST_LEVEL,,} =~ ^(ci|long)$ ]]; then
  echo "FAILOVER_TEST_LEVEL is '$FAILOVER_TEST_LEVEL'. Set it to 'ci' or 'long', or leave it unset." >&2
  exit 2
fi

status=0
direct_passed=0 direct_failed=0 direct_skipped=0
scratch=$(mktemp -d)

clean_up() {
  [ -n "${postgres_data:-}" ] && su postgres -c "$postgres_bin/pg_ctl -D $postgres_data -m immediate stop" >/dev/null
  [ -n "${mariadb:-}" ] && kill "$mariadb" && wait "$mariadb"
  rm -rf "$scratch" "${postgres_data:-}"
}
trap clean_up EXIT

# Runs a command and prints its duration. A failure is remembered, so that one run reports every problem.
step() {
  local began=$SECONDS result=0
  printf '\n== %s\n' "$*"
  "$@" || { result=1; status=1; printf 'failed: %s\n' "$*"; }
  printf '== %d s\n' $((SECONDS - began))
  return "$result"
}

# Dynamic PGO slows the compiler down on two cores. It is not disabled globally, because the tests need the runtime's defaults.
without_pgo() { DOTNET_TieredPGO=0 "$@"; }

install_packages() {
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

install_tools() {
  local missing=() package
  local packages=(
    postgresql mariadb-server-core    # the SQL fence and the sample's store
    iproute2 nftables gcc libc6-dev   # network and disk faults; the linker of Native AOT
    chromium                          # the dashboard
    prometheus jq                     # the alert rules and the alert guide
    haproxy                           # the load balancer configuration
    python3 flake8 mypy               # the Python sample and its linters
    wine wine64                       # the Windows build
    gcc-mingw-w64-x86-64-win32        # its native host
  )
  for package in "${packages[@]}"; do
    dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
  done
  [ "${#missing[@]}" -eq 0 ] && return
  install_packages "${missing[@]}"
}

start_postgres() {
  postgres_bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  postgres_data=$(mktemp -d)
  chown postgres "$postgres_data"
  su postgres -c "$postgres_bin/initdb -D $postgres_data -A trust >/dev/null &&
    $postgres_bin/pg_ctl -D $postgres_data -w -l $postgres_data/log -o '-c listen_addresses= -k $postgres_data' start" || return 1
  export FAILOVER_TEST_POSTGRES="Host=$postgres_data;Username=postgres;Database=postgres"
}

start_mariadb() {
  local data=$scratch/mariadb
  mkdir "$data"
  mariadbd --no-defaults --user=root --skip-grant-tables --skip-networking --datadir="$data" --socket="$data/socket" 2>"$data/log" &
  mariadb=$!
  until [ -S "$data/socket" ]; do kill -0 "$mariadb" || return 1; sleep 0.1; done
  export FAILOVER_TEST_MYSQL="Server=$data/socket;Protocol=Unix;User ID=root"
}

# Without root, the tests that need a missing tool are skipped and name it.
set_up() {
  [ "$(id -u)" -eq 0 ] || return 0
  step install_tools
  step start_postgres
  step start_mariadb
}

# The demo and the fastest tests on the Windows build. The time limits only detect hangs.
test_under_wine() {
  step wine_run 8 start Demo
  step wine_run 5 test Failover.Core.Tests
  step wine_run 8 test Failover.AspNetCore.Tests
}

# The test runners color their summaries on GitHub, even in a pipe, and the patterns that read them expect plain text.
without_colors() { sed -u 's/\x1b\[[0-9;]*m//g'; }

# record_results COMMAND... tests what was built before, and adds the results to the totals.
record_results() { "$@" --no-build --results-directory "$scratch/results" 2>&1 | without_colors | tee -a "$scratch/log"; }

# record_tests MINUTES COMMAND... also counts a test as hung if it is silent for that many minutes.
record_tests() { record_results "${@:2}" --hangdump --hangdump-type Mini --hangdump-timeout "$1m"; }

test_projects() { grep -l '"xunit.v3"' tests/*/*.csproj | cut -d / -f 2; }

# The filter separates folders with backslashes, as the solution does.
readme_test_projects() { sed -n 's|.*\\\(.*\)\.csproj.*|\1|p' tests/Quick.slnf; }

# wine_run MINUTES start|test PROJECT [ARGUMENT...] runs the Windows build of a project, and adds the results to the totals.
# A program counts as one test.
wine_run() {
  if [ "$(id -u)" -ne 0 ] && ! hash wine x86_64-w64-mingw32-gcc 2>/dev/null; then
    echo "skipped: requires the packages wine, wine64 and gcc-mingw-w64-x86-64-win32"
    direct_skipped=$((direct_skipped + 1))
    return 0
  fi

  local minutes=$1 result=0 total errors failed skipped
  shift
  timeout --signal KILL "${minutes}m" .ci/wine/run "$@" </dev/null 2>&1 | without_colors | tee "$scratch/direct" || result=1
  read -r total errors failed skipped < <(
    sed -n 's/.*Total: \([0-9]*\), Errors: \([0-9]*\), Failed: \([0-9]*\), Skipped: \([0-9]*\).*/\1 \2 \3 \4/p' "$scratch/direct")
  if [ "$1" = test ] && [ "${total:-0}" -eq 0 ]; then
    echo "no test results were found"
    result=1
  fi

  if [ "${total:-0}" -eq 0 ]; then total=1 errors=0 failed=$result skipped=0; fi
  direct_passed=$((direct_passed + total - failed - skipped))
  direct_skipped=$((direct_skipped + skipped))
  direct_failed=$((direct_failed + (failed + errors > 0 ? failed + errors : result)))
  return "$result"
}

count() { sed -n "s/^ *$1: *\([0-9][0-9]*\).*/\1/p" "$scratch/log" 2>/dev/null | awk '{ sum += $1 } END { print sum }'; }

# Prints the name and the start of the message of each failed test.
list_failures() { grep -A 6 '^failed [^ ]' "$scratch/log" 2>/dev/null | grep -vE '^( +(from|at) | *$|--)' | cut -c 1-200; }

# Prints "N passed, N failed", with ", N skipped" if there are any, and exits.
finish() {
  local passed failed skipped hung failures
  passed=$(count succeeded) failed=$(count failed) skipped=$(count skipped)

  # The log exists only if "dotnet test" ran, which some steps of .ci/long do not use.
  if [ -z "$passed" ] && [ -e "$scratch/log" ]; then
    echo "no test results were found"
    failed=1
  fi

  passed=$((${passed:-0} + direct_passed)) failed=$((${failed:-0} + direct_failed)) skipped=$((${skipped:-0} + direct_skipped))

  # A failed build must not end with "0 failed".
  if ((status != 0 && passed + failed == 0)); then failed=1; fi

  # A CI service may keep only the end of the output.
  if failures=$(list_failures); then printf '\nthese tests failed:\n%s\n' "$failures"; fi

  # The test summary counts only tests that ended.
  if hung=$(cat "$scratch"/results/*_hang.log 2>/dev/null); then
    printf '\nthese tests hung:\n%s\n' "$hung"
    failed=$((failed + $(printf '%s\n' "$hung" | wc -l)))
  fi

  if [ "$failed" -ne 0 ]; then
    status=1
  elif [ "$status" -ne 0 ]; then
    echo "a step failed: see above"
  fi

  if [ "$skipped" -gt 0 ]; then
    echo "$passed passed, $failed failed, $skipped skipped"
  else
    echo "$passed passed, $failed failed"
  fi
  exit "$status"
}
