"""Sends ten writes a second to each server, and prints the longest outage and the number of lost writes.

Usage: writers.py WARM_UP_SECONDS END_SECONDS SERVER...
"""

import itertools
import sys
import threading
import time

import psycopg2

boot = time.monotonic()
start, end = (boot + int(seconds) for seconds in sys.argv[1:3])
servers = sys.argv[3:]
ids = itertools.count()
acknowledged = {}


def connect(server):
    connection = psycopg2.connect(host=server, user="postgres", connect_timeout=2, sslmode="disable", gssencmode="disable")
    connection.autocommit = True
    return connection.cursor()


def is_primary(cursor):
    cursor.execute("select not pg_is_in_recovery()")
    return cursor.fetchone()[0]


def write(server):
    cursor = None
    while time.monotonic() < end:
        time.sleep(0.1)
        try:
            cursor = cursor or connect(server)
            if is_primary(cursor):
                write_id = next(ids)
                cursor.execute("insert into writes values (%s)", [write_id])
                acknowledged[write_id] = time.monotonic()
                continue
        except psycopg2.Error:
            cursor = None
        # Each connection attempt forks a server process, which is slow under the supervisor.
        time.sleep(0.3)


def stored_ids(server):
    try:
        cursor = connect(server)
        if is_primary(cursor):
            cursor.execute("select id from writes")
            return {row[0] for row in cursor}
    except psycopg2.Error:
        pass
    return None


time.sleep(start - boot - 1)
connect(servers[0]).execute("create table writes (id int)")
for name in servers:
    threading.Thread(target=write, args=[name], daemon=True).start()
time.sleep(end + 1 - time.monotonic())
times = sorted([start, end, *(at for at in acknowledged.values() if at > start)])
outage = max(later - earlier for earlier, later in zip(times, times[1:]))
[stored] = [found for found in map(stored_ids, servers) if found is not None]
print("measured", round(outage * 1000), len(acknowledged.keys() - stored), flush=True)
