"""Starts Patroni. A node has no /proc, so this replaces the functions with which Patroni looks for PostgreSQL's process."""

import importlib._bootstrap_external

# A node sees constant file times, so Python would consider all cached bytecode stale, and compile 300 modules at each start.
importlib._bootstrap_external._validate_timestamp_pyc = lambda *arguments: None

import glob
import os
import pathlib

import psutil
from patroni.postgresql.postmaster import PostmasterProcess


def create_time(process):
    try:
        os.kill(process.pid, 0)
    except ProcessLookupError:
        raise psutil.NoSuchProcess(process.pid)
    return 0.0


psutil._pslinux.Process.create_time = create_time
psutil._pslinux.Process.status = lambda process: psutil.STATUS_RUNNING
psutil._ppid_map = dict
PostmasterProcess._is_postmaster_process = lambda process: True

if __name__ == "__main__":
    from patroni.__main__ import main

    # After a reboot, the process ID in this file may belong to another process.
    pathlib.Path("pg/postmaster.pid").unlink(missing_ok=True)
    os.environ["PATRONI_POSTGRESQL_BIN_DIR"] = max(glob.glob("/usr/lib/postgresql/*/bin"))
    main()
