#!/usr/bin/env bash
# Usage: install-test.sh VERSION
#
# Installs Lockstep from the Debian package and the archive in dist, and from a clone of the last commit. Each
# installation is then used by an unprivileged user, outside the checkout and without Go. Run it through "make dist-test".
set -euo pipefail
umask 022
cd "$(dirname "$0")/../.."

version=$1
checkout=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"

unprivileged=()
if ((EUID == 0)); then
  unprivileged=(setpriv --reuid=65534 --regid=65534 --clear-groups) # nobody
fi

fail() {
  echo "FAIL: $*" >&2
  exit 1
}

# expect PATTERN COMMAND... runs a command as the user, with only the directories in $path on its PATH. The command must
# succeed, and its output must match the pattern.
expect() {
  local output
  output=$("${unprivileged[@]}" env -i -C "$home" HOME="$home" PATH="$path" LANG=C.UTF-8 "${@:2}" 2>&1) ||
    fail "${*:2} exited with status $?:"$'\n'"$output"
  [[ $output =~ $1 ]] || fail "the output of ${*:2} does not match \"$1\":"$'\n'"$output"
  echo "ok   ${*:2}"
}

expect_files() {
  local file
  for file; do
    [[ -s $file ]] || fail "$file is missing or empty"
  done
}

# test_program DIRECTORY VERSION_PATTERN tests the lockstep in a directory, with a new home directory.
test_program() {
  path=$1
  home=$(mktemp -d "$work/home.XXXXXX")
  chmod 777 "$home"
  expect "^lockstep version $2\$" lockstep --version
  expect 'expectations passed' lockstep run queue
  expect 'herd.*queue.* 10100 .* 498 ' lockstep compare herd queue
  expect PASS lockstep check queue-hardened-czxid
  expect 'Solved in 4 commands' lockstep shell tree <<'END'
create /app
create /app/host db1
create /app/port 5432
c2: get /app/host
END
  expect '' lockstep page --all -o site
  expect_files "$home"/site/{index.html,queue.html,shell.html,simulator.js,database.js}
  rm -rf "${home:?}/site"
}

# test_docs DIRECTORY checks that a directory has the whole manual.
test_docs() {
  local file
  for file in $(<internal/packaging/manual.txt); do
    cmp "$file" "$1/$file" || fail "$1 does not have this version of $file"
  done
}

# test_man_pages DIRECTORY renders pages from a directory of man pages.
test_man_pages() {
  path=/usr/bin:/bin
  expect "SYNOPSIS.*lockstep-check.*$exact_version" man -M "$1" lockstep
  expect 'OPTIONS.*--all-faults' man -M "$1" lockstep-check
}

exact_version=${version//[.+]/.}
(cd dist && sha256sum --check --quiet SHA256SUMS)

echo "Debian package"
command -v lintian >/dev/null || fail "lintian is not installed"
for package in "dist/lockstep_${version#v}"_*.deb; do
  lintian --allow-root --fail-on error "$package" || fail "lintian rejects $package"
done
root=$work/root
mkdir -p "$root"/var/lib/dpkg/{info,updates}
touch "$root/var/lib/dpkg/status"
PATH=$PATH:/usr/sbin:/sbin dpkg --root="$root" --log=/dev/null --force-not-root --path-include='*' \
  --install "dist/lockstep_${version#v}_$(dpkg --print-architecture).deb" >/dev/null
[[ $(dpkg-query --admindir="$root/var/lib/dpkg" --show --showformat="\${Suggests}" lockstep) == *zookeeper*redis* ]] ||
  fail "the package does not suggest ZooKeeper and Redis"
expect_files "$root"/usr/share/{doc/lockstep/copyright,bash-completion/completions/lockstep,zsh/vendor-completions/_lockstep}
test_program "$root/usr/bin" "$exact_version"
test_man_pages "$root/usr/share/man"
test_docs "$root/usr/share/doc/lockstep"

echo "Archive"
name=lockstep-$version-linux-$(go env GOHOSTARCH)
tar -C "$work" -xzf "dist/$name.tar.gz"
expect_files "$work/$name"/{LICENSE,THIRD-PARTY-LICENSES,completions/{lockstep.bash,_lockstep,lockstep.fish,lockstep.ps1}}
test_program "$work/$name" "$exact_version"
test_man_pages "$work/$name/man"
test_docs "$work/$name"

echo "Clone"
git -c advice.detachedHead=false clone --quiet "file://$checkout" "$work/clone"
GOBIN=$work/bin make -C "$work/clone" --silent install
rm -rf "$work/clone"
test_program "$work/bin" 'v[0-9].*'
