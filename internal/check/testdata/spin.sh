#!/usr/bin/env bash
# Compares the CPU time of "lockstep check queue" with Spin's (generate, compile and run) on the same lock.
# Usage: spin.sh LOCKSTEP. Needs spin and gcc.
set -euo pipefail
lockstep=$(realpath "$1")
model=$(realpath "$(dirname "$0")/queue.pml")
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"

TIMEFORMAT='%U %S'
cpu() { { time "$@" >/dev/null; } 2>&1 | awk '{print $1 + $2}'; }
with_spin() { spin -DN="$1" -DORDERED -a "$model" && gcc -O2 -w -DSAFETY -o pan pan.c && ./pan >pan.txt && grep -q 'errors: 0' pan.txt; }

echo "clients lockstep spin ratio"
for n in 5 6 7 8; do
  ours=$(cpu "$lockstep" check queue --clients $n --crash 1 --strict)
  theirs=$(cpu with_spin $n)
  awk "BEGIN { printf \"%d %.2fs %.2fs %.2f\n\", $n, $ours, $theirs, $ours / $theirs }"
done
