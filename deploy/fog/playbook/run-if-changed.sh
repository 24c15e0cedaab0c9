#!/bin/sh
# Runs a shell command unless it has already succeeded with the same text and input files, in which case it prints "unchanged".
# Unlike an Ansible handler, the record survives an interrupted run, so the next run makes up for a missed restart.
#
#   sh run-if-changed.sh NAME COMMAND [PATTERN...]
#
# The command runs in the installed release's directory, with the variables of fog.env.
set -eu
state=$(dirname "$0")
record=$state/$1.done
command=$2
shift 2

describe_inputs() {
  printf '%s\n' "$command"
  # shellcheck disable=SC2048 # The arguments are patterns for files and directories.
  for path in $*; do
    [ ! -e "$path" ] || find -L "$path" -type f -exec sha256sum {} +
  done | sort
}

if [ -f "$record" ] && [ "$(describe_inputs "$@")" = "$(cat "$record")" ]; then
  echo unchanged
  exit
fi

rm -f "$record"
# shellcheck source=/dev/null
. "$state/fog.env"
if launcher=$(command -v mobilecoin); then cd "$(dirname "$(readlink -f "$launcher")")/.."; fi
sh -euc "$command" </dev/null
describe_inputs "$@" >"$record.new"
# After a power cut, a record must not claim work that never reached the disk.
sync --file-system "$state" /usr /var/lib
mv "$record.new" "$record"
