"""Writes to etcd with the policy of the client of raft-kv, and prints the milliseconds of the slowest write around a fault."""

import http.client
import json
import time

SERVERS = ["etcd-1", "etcd-2", "etcd-3"]
RETRY_SECONDS = 0.5
FAULT_SECONDS = 2
target = 0


def post(server, method, body):
    connection = http.client.HTTPConnection(server, 2379, timeout=RETRY_SECONDS)
    try:
        connection.request("POST", "/v3/" + method, body)
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(response.status)
        return json.load(response)
    finally:
        connection.close()


def put(server):
    return post(server, "kv/put", '{"key": "aw==", "value": "dg=="}')


def write(ids):
    """etcd forwards writes instead of redirecting them, so the hint about the leader comes from its status."""
    global target
    closings = 0
    for _ in range(1000):
        hint = None
        try:
            hint = ids.get(post(SERVERS[target], "maintenance/status", "{}").get("leader"))
            if hint == target:
                put(SERVERS[target])
                return
            if hint is None:
                time.sleep(RETRY_SECONDS / 8)
        except TimeoutError:
            hint = None
        except (OSError, http.client.HTTPException):
            hint = None
            closings += 1
            if closings > len(SERVERS) // 2:
                time.sleep(RETRY_SECONDS / 8)
        target = (target + 1) % len(SERVERS) if hint is None else hint
    raise AssertionError("etcd has no leader")


def main():
    fault_at = time.monotonic() + FAULT_SECONDS
    ids = {put(server)["header"]["member_id"]: index for index, server in enumerate(SERVERS)}
    write(ids)
    # The writes start shortly before the fault, because each of them costs real time.
    time.sleep(fault_at - 0.2 - time.monotonic())
    slowest = 0
    for _ in range(70):
        start = time.monotonic()
        write(ids)
        slowest = max(slowest, time.monotonic() - start)
        time.sleep(0.01)
    print("slowest", round(slowest * 1000))


main()
