# The Compose page on a Docker engine, with the real Dockerfiles.
# shellcheck shell=bash

# In the stand-in for the SDK image, "dotnet publish" copies a program that the build context already has in "published".
load_base_images() {
  local sdk=$STATE/sdk name layers config
  create_base_layer
  mkdir -p "$sdk/usr/local/bin"
  cat >"$sdk/usr/local/bin/dotnet" <<'END'
#!/bin/sh
for output; do :; done
case $2 in samples/Web) cp -r published/web "$output" ;; *) cp -r published/cli "$output" ;; esac
END
  chmod +x "$sdk/usr/local/bin/dotnet"
  tar --create --directory "$sdk" --file "$sdk.tar" usr

  config=$(jq -n --argjson Env "$(base_environment)" '{$Env}')
  for name in $(awk '$1 == "FROM" { print $2 }' "$REPOSITORY"/deploy/docker/*Dockerfile | sort -u); do
    layers=("$STATE/base.tar")
    [[ $name != */sdk:* ]] || layers+=("$sdk.tar")
    archive "$name" "$config" "${layers[@]}" | on docker docker load >/dev/null
  done
}

start_docker() {
  remove_machines
  use_platform docker || true
  mkdir -p "$DOCKER_CONFIG/cli-plugins" "$STATE"/{etc,etc-work,work/published}
  ln -s "$TOOLS/conda/bin/docker-compose" "$DOCKER_CONFIG/cli-plugins"
  echo '{}' >"$STATE/daemon.json"
  export COMPOSE_PROGRESS=quiet

  # dockerd and its containerd write to /etc and /opt.
  power_on docker
  on docker sh -euc "
    mount -t overlay -o lowerdir=/etc,upperdir=$STATE/etc,workdir=$STATE/etc-work overlay /etc
    mount --bind /dev/null /etc/resolv.conf
    mount -t tmpfs tmpfs /opt"
  daemon docker dockerd dockerd --config-file "$STATE/daemon.json"
  await 120 on docker docker version
  load_base_images
}

# publish_to_context NAME PROGRAM
publish_to_context() {
  rm -rf "$STATE/work/published/$1"
  cp -r "$PROGRAMS/$2" "$STATE/work/published/$1"
}

test_docker() {
  local since first_start term image container
  first_start=$(block deploy/docker.md 'One machine' 1)
  start_docker

  # The collector runs on another machine, because a hard link cannot cross the mount of /var/lib.
  power_on control
  collect_logs control "$STATE/docker/lib/docker/containers"
  publish_to_context cli cli
  publish_to_context web released-web
  follow docker "$first_start"

  since=$(now)
  publish_to_context web web
  follow docker "$first_start" "$(block deploy/docker.md Upgrade)" 'failover wait jobs'
  check_leaders "$since" 1 $MAX_GAP

  # The block kills the leader, which cannot record that. The time therefore includes the start of the Compose command.
  term=$(on docker curl --fail --silent localhost:5101 | jq --exit-status .term)
  since=$(now)
  follow docker "$first_start" "echo \"\$(date --utc +%FT%T.%6N) killed in term $term\" >>$STATE/records/faults.log" \
    "$(block deploy/docker.md 'One machine' 2)"
  check_leaders "$since" 1 $MAX_GAP

  # One of several machines, with each of the two images. Its peers do not exist, so it is live but not ready.
  on docker ip address add 10.0.0.1/32 dev lo
  on docker failover certs n1=shop1.example --out certs
  on docker install -D -m 400 -o 1654 -t /etc/shop/tls certs/{ca.crt,n1.crt,n1.key}
  on docker docker build --quiet -f deploy/docker/Dockerfile -t shop:v1 .
  on docker docker build --quiet -f deploy/docker/failover.Dockerfile -t failover:v1 .
  for image in shop:v1 failover:v1; do
    container=$(follow docker "$(block deploy/docker.md 'Several machines' | sed "s/shop:v1/$image/")")
    await 60 is_cluster_port_open "$container"
    on docker docker rm --force "$container" >/dev/null
  done
}

# The published port would accept a connection even without a listener in the container.
is_cluster_port_open() {
  local address
  address=$(on docker docker inspect --format '{{.NetworkSettings.IPAddress}}' "$1") &&
    on docker bash -c "exec 3<>/dev/tcp/$address/7101"
}
