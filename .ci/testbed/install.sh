# Downloads the platforms and publishes the programs. Nothing else in the testbed uses the network.
# shellcheck shell=bash

KUBERNETES_VERSION=1.34.3

install_packages() {
  local package missing=()
  for package; do
    dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
  done
  if [ "${#missing[@]}" -gt 0 ]; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  fi
}

install_tools() {
  local package unpacked=(containerd runc docker.io tini)
  install_packages iproute2 iptables jq gcc libc6-dev openssl curl procps python3 rsync systemd

  [ ! -e "$TOOLS/installed" ] || return 0
  command -v micromamba >/dev/null || fail "Install micromamba, which downloads Kubernetes from conda-forge."
  rm -rf "$TOOLS"/{bin,conda,debs}
  mkdir -p "$TOOLS"/{bin,debs}
  micromamba create --yes --quiet --prefix "$TOOLS/conda" --override-channels --channel conda-forge \
    kubernetes-{server,node,client}="$KUBERNETES_VERSION" etcd coredns cni-plugins docker-compose
  ln -s "$TOOLS"/conda/bin/{etcd,coredns,kubectl,kubelet,kube-{apiserver,controller-manager,scheduler,proxy}} "$TOOLS/bin"

  # Unpacked instead of installed, so that they neither register a service nor replace the machine's Docker client.
  cd "$TOOLS/debs"
  apt-get update -qq
  apt-get download -qq "${unpacked[@]}"
  for package in *.deb; do dpkg --extract "$package" .; done
  ln -s "$PWD"/usr/bin/{containerd,containerd-shim-runc-v2,ctr,docker} "$PWD"/usr/sbin/{runc,dockerd,docker-proxy} "$TOOLS/bin"
  ln -s "$PWD/usr/bin/tini-static" "$TOOLS/bin/docker-init"

  gcc -Os -static -o "$TOOLS/bin/pause" "$TESTBED/pause.c"
  touch "$TOOLS/installed"
}

publish() { dotnet publish "$1" -c Release -o "$PROGRAMS/$2" -p:RunAnalyzers=false -v quiet; }

# Publishes the web sample and the CLI, and the web sample with the library of the latest release, from which the tests upgrade.
publish_programs() {
  local commit release
  commit=$(sed -n 's/.* Latest = "\([0-9a-f]*\)".*/\1/p' "$REPOSITORY/tests/Failover.ReleaseTests/Compatibility/Releases.cs")
  release=$REPOSITORY/artifacts/testbed/release-$commit
  if [ ! -e "$release/Failover.sln" ]; then
    mkdir -p "$release"
    git -C "$REPOSITORY" archive "$commit" | tar --extract --directory "$release"
  fi

  # The checks need the current sample's log messages.
  cp --preserve=timestamps "$REPOSITORY/samples/Web/Program.cs" "$release/samples/Web"

  rm -rf "$PROGRAMS"
  publish "$REPOSITORY/samples/Web" web
  publish "$REPOSITORY/src/Failover.Cli" cli
  publish "$release/samples/Web" released-web
}
