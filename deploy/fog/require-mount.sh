#!/bin/sh
# Fails unless a directory is a mount point, so that a backup cannot end up on the disk that it should outlive.
mountpoint -q "${1:?usage: sh require-mount.sh DIRECTORY}" && exit
echo "Nothing is mounted at $1, so its files would stay on this machine. Mount the storage, and repeat this step." >&2
exit 1
