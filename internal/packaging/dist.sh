#!/usr/bin/env bash
# Usage: dist.sh VERSION OS/ARCH...
#
# Writes a binary and an archive for each system to dist, a Debian package for each Linux system, and SHA256SUMS.
# Run it through "make dist", which first builds the browser simulator that the binaries embed.
set -euo pipefail
shopt -s nullglob
umask 022
cd "$(dirname "$0")/../.."

version=$1
systems=("${@:2}")
maintainer=${MAINTAINER:-$(git log -1 --format='%an <%ae>' 2>/dev/null || echo unknown)}
if [[ ! $version =~ ^v[0-9][0-9A-Za-z.+-]*$ ]]; then
  echo "invalid VERSION \"$version\": expected a version such as v1.2.3" >&2
  exit 2
fi
# In Debian's order, 1.0.0~rc1 (v1.0.0-rc1) precedes 1.0.0, and 1.0.0+3.gabc (three commits after v1.0.0) follows it.
debian_version=$(sed -E 's/^v//; s/-([0-9]+)-g/+\1.g/; s/-/~/g' <<<"$version")

mkdir -p dist
dist=$PWD/dist
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
outputs=()

# All builds use the same settings, so that the generators share their compiled packages with this machine's binary.
export CGO_ENABLED=0
GOFLAGS="$(go env GOFLAGS) -trimpath"
export GOFLAGS

# announce adds a file in dist to the checksums.
announce() {
  echo "dist/$1"
  outputs+=("$1")
}

require() {
  if ! command -v "$1" >/dev/null; then
    echo "cannot package the binaries in dist: $1 is not installed" >&2
    exit 1
  fi
}

binary_name() { echo "lockstep-$GOOS-$GOARCH$(go env GOEXE)"; }

build_binary() {
  go build -ldflags="-s -w -X main.packageVersion=$version" -o "$dist/$(binary_name)" ./cmd/lockstep
  announce "$(binary_name)"
}

generate_manual() {
  mkdir -p "$work/man/man1" "$work/completions"
  go test ./cmd/lockstep -run '^TestManPages$' -count=1 -man-dir "$work/man/man1" -man-version "$version"
  go run ./cmd/lockstep completion bash >"$work/completions/lockstep.bash"
  go run ./cmd/lockstep completion zsh >"$work/completions/_lockstep"
  go run ./cmd/lockstep completion fish >"$work/completions/lockstep.fish"
  go run ./cmd/lockstep completion powershell >"$work/completions/lockstep.ps1"
}

# third_party_licenses COMMAND... prints the licenses of Go and of the modules in the binary, each by running the command
# on its file. The editor's JavaScript contains its own.
third_party_licenses() {
  local module dir file
  {
    echo "Go $(go env GOROOT)"
    go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}' ./cmd/lockstep | sort -u
  } | while read -r module dir; do
    for file in "$dir"/{LICEN[CS]E,COPYING,NOTICE}*; do
      printf '==> %s <==\n\n%s\n\n' "$module" "$("$@" "$file")"
    done
  done
}

# debian_license FILE prints a license. Debian's policy requires a reference in place of the Apache License's text.
debian_license() {
  if grep -q 'TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION' "$1"; then
    grep -E '^ *Copyright .*[0-9]{4}' "$1" || true
    echo "Licensed under the Apache License, Version 2.0. See /usr/share/common-licenses/Apache-2.0."
  else
    cat "$1"
  fi
}

# install_manual DIRECTORY copies the files that manual.txt lists. It keeps the layout of the repository, so the links
# between pages work.
install_manual() {
  local file
  for file in $(<internal/packaging/manual.txt); do
    install -d "$1/$(dirname "$file")"
    install -m 644 "$file" "$1/$file"
  done
}

build_archive() {
  local name=lockstep-$version-$GOOS-$GOARCH
  mkdir "$work/$name"
  install -m 755 "$dist/$(binary_name)" "$work/$name/lockstep$(go env GOEXE)"
  install -m 644 LICENSE "$work/$name"
  third_party_licenses cat >"$work/$name/THIRD-PARTY-LICENSES"
  install_manual "$work/$name"
  cp -R "$work/man" "$work/completions" "$work/$name"
  if [[ $GOOS == windows ]]; then
    require zip
    (cd "$work" && zip -qrX "$name.zip" "$name")
    mv "$work/$name.zip" "$dist"
    announce "$name.zip"
  else
    tar -C "$work" --owner=0 --group=0 --numeric-owner -czf "$dist/$name.tar.gz" "$name"
    announce "$name.tar.gz"
  fi
}

debian_changelog() {
  cat <<END
lockstep ($debian_version) unstable; urgency=medium

  * Package Lockstep $version.

 -- $maintainer  $(git log -1 --format=%cd --date=rfc 2>/dev/null || date -R)
END
}

build_deb() {
  [[ $GOOS == linux ]] || return 0
  require dpkg-deb
  local root=$work/deb-$GOARCH
  local share=$root/usr/share
  install -d "$root"/{DEBIAN,usr/bin} "$share"/{doc/lockstep,lintian/overrides,bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
  install -m 755 "$dist/$(binary_name)" "$root/usr/bin/lockstep"
  { debian_license LICENSE && echo && third_party_licenses debian_license; } >"$share/doc/lockstep/copyright"
  debian_changelog | gzip -9n >"$share/doc/lockstep/changelog.gz"
  install_manual "$share/doc/lockstep"
  cat >"$share/lintian/overrides/lockstep" <<END
# The binary is pure Go and runs on any Linux system.
lockstep: statically-linked-binary [usr/bin/lockstep]
END
  cp -R "$work/man" "$share"
  gzip -9n "$share"/man/man1/*
  cp "$work/completions/lockstep.bash" "$share/bash-completion/completions/lockstep"
  cp "$work/completions/_lockstep" "$share/zsh/vendor-completions"
  cp "$work/completions/lockstep.fish" "$share/fish/vendor_completions.d"

  local arch=$GOARCH
  case $arch in
    386) arch=i386 ;;
    arm) arch=armhf ;;
    ppc64le) arch=ppc64el ;;
  esac
  cat >"$root/DEBIAN/control" <<END
Package: lockstep
Version: $debian_version
Architecture: $arch
Maintainer: $maintainer
Installed-Size: $(du -sk "$root/usr" | cut -f1)
Suggests: zookeeper, redis-server
Section: education
Priority: optional
Description: see how distributed locks work and how they fail
 Lockstep teaches ZooKeeper locks by running them one message at a time, in a
 terminal or a browser. It can inject faults and model-check a lock.
 .
 The lessons run on simulated servers. ZooKeeper and Redis are needed only to
 repeat a run on real ones.
END
  local file=lockstep_${version#v}_$arch.deb
  dpkg-deb --root-owner-group -Zxz --build "$root" "$dist/$file" >/dev/null
  announce "$file"
}

for_each_system() {
  local system
  for system in "${systems[@]}"; do
    GOOS=${system%/*} GOARCH=${system#*/} "$1"
  done
}

for_each_system build_binary
generate_manual
for_each_system build_archive
for_each_system build_deb
require sha256sum
(cd "$dist" && sha256sum "${outputs[@]}" >SHA256SUMS)
echo dist/SHA256SUMS
