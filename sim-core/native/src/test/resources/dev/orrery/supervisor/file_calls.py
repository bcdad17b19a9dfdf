"""Makes seeded sequences of file calls below the working directory, and prints each call with its result.

Usage: file_calls.py FIRST_SEED COUNT [links]

A second run in the same directory prints the files that it finds, and continues with other calls.
"""

import ctypes
import errno
import fcntl
import mmap
import os
import random
import stat
import sys
import time
import zlib

CALLS = 120
SLOTS = 3
# The sequences set only times before this one, in nanoseconds since 1970.
PAST = 10**18
LIBC = ctypes.CDLL(None, use_errno=True)


def drop_capabilities():
    """Makes modes apply to root, as they do to the user of a node."""
    if os.geteuid() == 0 and LIBC.capset((ctypes.c_uint32 * 2)(0x20080522, 0), (ctypes.c_uint32 * 6)()):
        sys.exit("cannot drop the capabilities of root")


def describe(value):
    """Returns the part of a value that is the same on all file systems and at all times."""
    if isinstance(value, os.stat_result):
        modified = "now" if abs(time.time() - value.st_mtime) < 3600 else value.st_mtime_ns
        details = (value.st_size, value.st_nlink) if stat.S_ISREG(value.st_mode) else ""
        return f"{value.st_mode:o} {modified} {details}"
    if isinstance(value, bytes):
        return f"{len(value)}:{zlib.crc32(value):x}"
    if isinstance(value, list):
        return sorted(map(describe, value))
    return value


def read_file(path):
    with open(path, "rb") as file:
        return file.read()


def write_file(path, data):
    with open(path, "wb") as file:
        file.write(data)


def open_as(slot, path, flags, mode, dir_fd=None):
    file = os.open(path, flags, mode, dir_fd=dir_fd)
    os.dup2(file, slot)
    os.close(file)


def write_mapped(file, offset, data, syncs):
    with mmap.mmap(file, 0) as memory:
        start = offset % len(memory)
        part = data[: len(memory) - start]
        memory[start : start + len(part)] = part
        if syncs:
            memory.flush()
    # File systems differ in when such a write changes the time.
    os.utime(file)


def allocate(file, offset, length):
    os.posix_fallocate(file, offset, length)
    # File systems differ in whether this changes the time.
    os.utime(file)


def truncate(path, length):
    size = os.stat(path).st_size
    # File systems differ in whether truncating to the same size changes the time.
    os.truncate(path, length + (length == size))


def seek(file, offset, whence):
    return os.lseek(file, offset, whence) if stat.S_ISREG(os.fstat(file).st_mode) else None


def rename_without_replacing(old, new):
    if LIBC.renameat2(-100, old.encode(), -100, new.encode(), 1):
        raise OSError(ctypes.get_errno(), "")


class Sequence:
    def __init__(self, seed, boot, has_links):
        self.label = f"seed {seed} boot {boot}"
        self.random = random.Random(self.label)
        self.has_links = has_links

    def call(self, function, *arguments, **options):
        result = None
        try:
            result = function(*arguments, **options)
            text = describe(result)
        except OSError as error:
            text = errno.errorcode[error.errno]
        except ValueError:
            text = "invalid"
        print(self.label, function.__name__, *map(describe, arguments), options or "", "=", text)
        return result

    def print_tree(self, path):
        status = self.call(os.lstat, path)
        if status and stat.S_ISDIR(status.st_mode):
            for name in sorted(self.call(os.listdir, path) or []):
                self.print_tree(f"{path}/{name}")
        else:
            self.call(read_file, path)

    def path(self):
        pick = self.random.choice
        # With links, two dots could lead out of the sequence's directory.
        detour = "./" if self.has_links else "d/../"
        parent = pick(["", "", "", "", "d/", "d/", "e/", "d/e/", "a/", "d//", detour])
        return parent + pick(["a", "a", "a", "ab", "ab", "d", "d", "e", "e", "d/", "a/", "e/."])

    def flags(self):
        flags = self.random.choice([os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR, os.O_RDWR])
        flags |= self.random.choice([0, os.O_CREAT, os.O_CREAT, os.O_CREAT])
        for flag in os.O_EXCL, os.O_TRUNC, os.O_APPEND, os.O_DSYNC, os.O_NOFOLLOW, os.O_PATH:
            flags |= flag if self.random.random() < 0.12 else 0
        return flags

    def step(self):
        pick = self.random.choice
        path, other = self.path(), self.path()
        file = 100 + self.random.randrange(SLOTS)
        at = pick([None, None, None, None, file])
        size = pick([-1, 0, 1, 100, 512, 4096, 5000, 300_000])
        data = self.random.randbytes(pick([0, 1, 10, 600, 9000]))
        mode = pick([0o777, 0o777, 0o755, 0o750, 0o1700, 0o644, 0o500, 0o300, 0])
        times = (0, self.random.randrange(-PAST // 10, PAST))
        call = self.call
        steps = 5 * [lambda: call(open_as, file, path, self.flags(), mode, dir_fd=at)]
        steps += 3 * [
            lambda: call(os.rename, path, other, src_dir_fd=at),
            lambda: call(os.utime, pick([path, path, file, "."]), ns=times),
            lambda: call(os.stat, pick([path, file, "."])),
        ]
        steps += [
            lambda: call(open_as, file, pick(["d", "e"]), os.O_DIRECTORY, 0),
            lambda: call(write_file, path, data),
            lambda: call(read_file, path),
            lambda: call(os.close, file),
            lambda: call(os.write, file, data),
            lambda: call(os.writev, file, [data, b"", data[:3]]),
            lambda: call(os.pwrite, file, data, abs(size)),
            lambda: call(os.read, file, 700),
            lambda: call(os.pread, file, 700, abs(size)),
            lambda: call(seek, file, size, pick([os.SEEK_SET, os.SEEK_CUR, os.SEEK_END])),
            lambda: call(os.ftruncate, file, size),
            lambda: call(truncate, path, size) if not os.path.isdir(path) else call(os.truncate, path, size),
            lambda: call(allocate, file, size, len(data)),
            lambda: call(write_mapped, file, size, data, pick([False, True])),
            lambda: call(pick([os.fsync, os.fdatasync]), file),
            lambda: call(fcntl.flock, file, pick([fcntl.LOCK_SH, fcntl.LOCK_EX, fcntl.LOCK_UN]) | fcntl.LOCK_NB),
            lambda: call(os.mkdir, path, mode, dir_fd=at),
            lambda: call(os.rmdir, path, dir_fd=at),
            lambda: call(os.unlink, path, dir_fd=at),
            lambda: call(rename_without_replacing, path, other),
            lambda: call(os.chmod, pick([path, file]), mode),
            lambda: call(os.chown, pick([path, file]), -1, -1),
            lambda: call(os.utime, path, dir_fd=at, follow_symlinks=False),
            lambda: call(os.lstat, path, dir_fd=at),
            lambda: call(os.access, path, pick([os.F_OK, os.R_OK, os.W_OK]), dir_fd=at),
            lambda: call(os.listdir, pick([path, file])),
            lambda: call(os.umask, pick([0, 0o022, 0o077])),
        ]
        if self.has_links:
            steps += 2 * [
                lambda: call(os.symlink, other, path, dir_fd=at),
                lambda: call(os.link, other, path),
                lambda: call(os.readlink, path, dir_fd=at),
            ]
        pick(steps)()

    def run(self):
        self.print_tree(".")
        self.call(os.mkdir, "d")
        for slot, path in enumerate(["a", "d/a", "d/ab"]):
            self.call(open_as, 100 + slot, path, os.O_RDWR | os.O_CREAT, 0o666)
            self.call(os.write, 100 + slot, b"content")
        for _ in range(CALLS):
            self.step()
        os.closerange(100, 100 + SLOTS)
        self.print_tree(".")


def main():
    drop_capabilities()
    first, count = int(sys.argv[1]), int(sys.argv[2])
    for seed in range(first, first + count):
        directory = f"seed-{seed}"
        boot = 2 if os.path.exists(directory) else 1
        os.umask(0o022)
        os.makedirs(directory, exist_ok=True)
        os.chdir(directory)
        Sequence(seed, boot, "links" in sys.argv).run()
        os.chdir("..")


main()
