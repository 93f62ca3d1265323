# Opens the web pages in WebKitGTK, which has Safari's engine.
# shellcheck shell=bash

test_webkit() {
  local lesson=http://127.0.0.1:5090 phones=http://127.0.0.1:5091 member=http://127.0.0.1:8080
  install_packages fonts-dejavu-core gir1.2-webkit2-4.1 iproute2 procps python3-gi xvfb
  dotnet build "$REPOSITORY/samples/Comparison" -c Release -p:RunAnalyzers=false -v quiet
  publish "$REPOSITORY/samples/Web" web

  use_platform webkit || true
  create_machine laptop sleep infinity
  on laptop ip link set lo up
  export HOME=$STATE/work TMPDIR=$STATE/work DISPLAY=:0 NO_AT_BRIDGE=1 WEBKIT_DISABLE_COMPOSITING_MODE=1

  # The display has only an abstract socket, which belongs to the machine's network namespace.
  daemon laptop display Xvfb "$DISPLAY" -nolock -nolisten unix -screen 0 1920x1080x24
  daemon laptop lesson dotnet "$REPOSITORY/artifacts/bin/Comparison/release/Comparison.dll" \
    --phone-host 127.0.0.1 --port "${lesson##*:}" --phones "${phones##*:}"
  daemon laptop member dotnet "$PROGRAMS/web/Web.dll" --environment Development --urls $member --Failover:AdvertisedAddress=$member \
    --Failover:Member=n1 --Failover:Members:n1=127.0.0.1:7101 --Failover:DataDirectory=data
  await 120 grep -q 'Phones can join' "$STATE/laptop/lesson.log"
  await 120 grep -q 'leading in term' "$STATE/laptop/member.log"

  # Only Debian's own Python has the bindings.
  on laptop timeout --verbose 300 /usr/bin/python3 "$TESTBED/webkit/open_pages.py" $lesson $phones $member
  remove_machines
}
