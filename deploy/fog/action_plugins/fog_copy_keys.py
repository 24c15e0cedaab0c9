"""Copies a machine's keys to two directories on the operator's computer. It never replaces a file that has other contents.

destinations  The two directories.
checksums     The SHA-256 of each file, by its path on the machine.
planned       The paths of files that the machine is about to create, for which the directories must have room.
contents      Each file in base64, by its path. Without it, the task only checks the directories.

The task succeeds with `contents` only after it has read each copy back from its drive. No result includes a file's contents.
"""

import base64
import hashlib
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

MANUAL = 'See "Secure the keys" in docs/operators/fog-go-live.md.'


class Rejection(Exception):
    """A destination is not safe for the keys."""


class ActionModule(ActionBase):
    _VALID_ARGS = frozenset(["destinations", "checksums", "planned", "contents"])

    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        args = self._task.args
        checksums = {**dict.fromkeys(args.get("planned", [])), **args["checksums"]}
        try:
            directories = check_directories(args["destinations"])
            copies = [(source, directory / Path(source).name) for directory in directories for source in checksums]
            for source, copy in copies:
                check_copy(copy, source, checksums[source])
            if "contents" not in args:
                return {"changed": False}

            for source, copy in copies:
                if not has_contents(copy):
                    write_copy(copy, base64.b64decode(args["contents"][source]))
                verify_copy(copy, checksums[source])
        except (Rejection, OSError) as error:
            raise AnsibleActionFail(f"fog_key_destinations: {error}. No key was deleted. {MANUAL}") from None
        Display().display(f"Verified the keys in {directories[0]} and {directories[1]}.")
        return {"changed": True}


def check_directories(names):
    """Returns the two directories. Raises Rejection unless they exist, are on separate drives, and can store private files."""
    if not isinstance(names, list) or len(names) != 2 or not all(isinstance(name, str) and os.path.isabs(name) for name in names):
        raise Rejection("set it to the absolute paths of two directories on this computer, such as two drives, for the root key")
    for name in names:
        if not os.path.isdir(name):
            raise Rejection(f"{name} is not a directory on this computer. Attach and mount its drive")
        # The mount point of a detached drive is an ordinary directory on the system's disk.
        path = Path(name).resolve()
        if path.parts[1:2] in [("media",), ("mnt",)] and path.stat().st_dev == Path("/").stat().st_dev:
            raise Rejection(f"no drive is mounted at {name}. Attach and mount its drive")

    first, second = (Path(name).resolve() for name in names)
    for directory, other in [(first, second), (second, first)]:
        # A file reveals every kind of alias, including a network share that is mounted twice.
        with tempfile.NamedTemporaryFile(dir=directory, prefix=".fog-") as probe:
            if (other / Path(probe.name).name).exists() or any(other.samefile(parent) for parent in directory.parents):
                raise Rejection(f"{names[0]} and {names[1]} are the same directory, or one contains the other. Use two drives")
            if os.stat(probe.name).st_mode & 0o077:
                raise Rejection(f"other users could read files in {directory}. Format it as ext4, or mount it with umask=077")
    if first.stat().st_dev == second.stat().st_dev or list_disks(first) & list_disks(second):
        raise Rejection(f"{names[0]} and {names[1]} are on the same drive, so one failure could destroy both copies. Use two drives")
    return [first, second]


def list_disks(directory):
    """Returns the disks below a directory's partition or volume. The set is empty for a filesystem without a device, such as a share."""
    device = read_output("df", "-P", str(directory)).partition("\n")[2].partition(" ")[0]
    if not device.startswith("/dev/"):
        return set()
    # macOS has no lsblk, and names each partition after its disk.
    if match := re.match(r"/dev/(disk\d+)", device):
        return {match[1]}
    rows = read_output("lsblk", "--inverse", "--raw", "--noheadings", "--output", "TYPE,KNAME", device).splitlines()
    return {row.removeprefix("disk ") for row in rows if row.startswith("disk ")}


def read_output(*words):
    """Returns a program's output. It is empty if the program is missing or cannot see the device, as in a container."""
    return subprocess.run(words, capture_output=True, text=True, check=False).stdout if shutil.which(words[0]) else ""


def check_copy(copy, source, checksum):
    """Raises Rejection if `copy` has anything but the file with `checksum`, which is None for a file that does not exist yet."""
    if copy == Path(source).resolve():
        raise Rejection(f"{copy} is the machine's own file. Use another directory")
    if copy.is_symlink() or (copy.exists() and (not copy.is_file() or copy.stat().st_nlink > 1)):
        raise Rejection(f"{copy} is a link or a directory, so it is not a separate copy. Move it away")
    if has_contents(copy) and hashlib.sha256(copy.read_bytes()).hexdigest() != checksum:
        raise Rejection(f"{copy.parent} has a different {copy.name}, which may belong to another Fog. Use another directory")


def has_contents(path):
    return path.exists() and path.stat().st_size > 0


def write_copy(copy, contents):
    """Creates a private file that appears complete or not at all."""
    partial = copy.with_name(f".{copy.name}.partial")
    partial.unlink(missing_ok=True)
    with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(contents)
        file.flush()
        os.fsync(file.fileno())
    partial.rename(copy)


def verify_copy(copy, checksum):
    """Makes a copy private and durable. Raises Rejection unless the drive returns the file with `checksum`."""
    if copy.stat().st_mode & 0o077:
        copy.chmod(0o600)
    directory = os.open(copy.parent, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)

    with open(copy, "rb") as file:
        os.fsync(file.fileno())
        # Otherwise, the read would only check the page cache. macOS lacks this call.
        if hasattr(os, "posix_fadvise"):
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        if hashlib.sha256(file.read()).hexdigest() != checksum:
            raise Rejection(f"{copy} differs from the machine's file after it was written. Use another drive")
