#!/usr/bin/env python3
"""Challenges 5a to 5c: logs in memory, or in the service lin-kv."""
import node

logs, committed = {}, {}


def load(key):
    if "shared" in node.changes:
        return node.insist("lin-kv", type="read", key=key).get("value", [])
    return logs.get(key, [])


def append(key, message):
    """Returns the offset of the message; None if another node has appended one meanwhile."""
    with node.lock:
        old = load(key)
        logs[key] = new = old + [message]
        if "no-cas" in node.changes:
            node.insist("lin-kv", type="write", key=key, value=new)
        elif "shared" in node.changes:
            answer = node.insist("lin-kv", type="cas", key=key, to=new, create_if_not_exists=True, **{"from": old})
            if answer["type"] == "error":
                return None
        return len(old)


@node.handler
def send(body, src):
    owner = node.names[sum(body["key"].encode()) % len(node.names)]
    if "owner" in node.changes and owner != node.name:
        return {"offset": node.insist(owner, type="send", key=body["key"], msg=body["msg"])["offset"]}
    while (offset := append(body["key"], body["msg"])) is None:
        pass
    return {"offset": offset}


@node.handler
def poll(body, src):
    skipped = 0 if "inclusive" in node.changes else 1
    return {"msgs": {key: list(enumerate(load(key)))[first + skipped :] for key, first in body["offsets"].items()}}


@node.handler
def commit_offsets(body, src):
    committed.update(body["offsets"])


@node.handler
def list_committed_offsets(body, src):
    return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}


node.run()
