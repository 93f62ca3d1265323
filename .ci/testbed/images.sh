# No registry is reachable from the machines, so the base images are stand-ins that are assembled from the installed .NET runtime.
# shellcheck shell=bash

# The environment of Microsoft's ASP.NET Core image, and the log format that the checks read.
base_environment() {
  printf '%s\n' PATH=/usr/local/bin:/usr/bin APP_UID=1654 ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true "${LOG_SETTINGS[@]}" |
    jq --raw-input . | jq --slurp .
}

# archive TAG CONFIG_JSON LAYER_TAR... prints an image in the format of "docker save".
archive() (
  tag=$1 config=$2
  shift 2
  folder=$(mktemp -d -p "$STATE")
  cd "$folder"
  ids=()
  for layer; do
    ids+=("$(sha256sum <"$layer" | cut -d' ' -f1)")
    ln -s "$layer" "${ids[-1]}.tar"
  done
  jq -n --argjson config "$config" --arg architecture "$(dpkg --print-architecture)" --args \
    '{os: "linux", $architecture, $config, rootfs: {type: "layers", diff_ids: $ARGS.positional | map("sha256:" + .)}}' \
    "${ids[@]}" >config.json
  jq -n --arg tag "$tag" --args '[{Config: "config.json", RepoTags: [$tag], Layers: $ARGS.positional | map(. + ".tar")}]' \
    "${ids[@]}" >manifest.json
  tar --create --dereference -- *
  rm -r "$folder"
)

dotnet_root() { dirname "$(realpath "$(command -v dotnet)")"; }

# Writes $STATE/base.tar, which has the .NET runtime, its libraries, a shell, and the user "app".
create_base_layer() (
  dotnet=$(dotnet_root)
  folder=$(mktemp -d -p "$STATE")
  cd "$folder"
  mkdir -p etc home/app tmp usr/{bin,lib,lib64,share/dotnet}
  ln -s usr/{bin,lib,lib64} .
  chmod 1777 tmp
  chown 1654:1654 home/app
  printf '%s\n' root:x:0:0::/root:/bin/sh app:x:1654:1654::/home/app:/bin/sh >etc/passwd
  printf '%s\n' root:x:0: app:x:1654: >etc/group
  echo 'hosts: files dns' >etc/nsswitch.conf
  cp -a "$dotnet"/{dotnet,host,shared} usr/share/dotnet
  cp -L /usr/bin/{sh,bash,cat,chown,cp,env,getent,id,ls,mkdir,sleep,timeout} usr/bin
  mapfile -t libraries < <(ldconfig -p | awk '$1 ~ /^lib(ssl|icuuc|icui18n)\.so\.[0-9]+$/ { print $NF }')
  { printf '%s\n' "${libraries[@]}"; ldd usr/bin/* "$dotnet"/shared/*/*/libcoreclr.so "${libraries[@]}" | grep -oP '\s\K/\S+'; } | sort -u |
    while read -r library; do install -D "$library" ".$library"; done
  ln -s ../share/dotnet/dotnet usr/bin
  tar --create --file "$STATE/base.tar" -- *
  rm -r "$folder"
)

# create_image TAG DOCKERFILE PATH_IN_IMAGE=PROGRAM... writes the image of a Dockerfile's last stage into $STATE/images, without Docker.
# ENV and ENTRYPOINT come from the Dockerfile, and the published programs replace its COPY lines.
create_image() {
  local tag=$1 stage root copy config
  stage=$(tac "$REPOSITORY/deploy/docker/$2" | sed '/^FROM /,$d' | tac | sed -z 's/\\\n//g')
  root=$(mktemp -d -p "$STATE")
  for copy in "${@:3}"; do cp -r "$PROGRAMS/${copy#*=}" "$root${copy%%=*}"; done
  chmod -R a+rX "$root"
  install -d -o 1654 "$root/data"
  (cd "$root" && tar --create --file "$root.tar" -- *)
  config=$(jq -n --argjson base "$(base_environment)" --argjson entrypoint "$(sed -n 's/^ENTRYPOINT //p' <<<"$stage")" \
    --arg env "$(sed -n 's/^ENV //p' <<<"$stage")" '{
      Entrypoint: $entrypoint, User: "1654", WorkingDir: "/app", Volumes: {"/data": {}},
      Env: ($base + [$env | scan("\\S+") | sub("\\$PATH"; "/usr/bin")])
    }')
  archive "$tag" "$config" "$STATE/base.tar" "$root.tar" >"$STATE/images/${tag/:/-}.tar"
  rm -r "$root" "$root.tar"
}
