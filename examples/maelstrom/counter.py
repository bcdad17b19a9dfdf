#!/usr/bin/env python3
"""Challenge 4: a counter in the service seq-kv, with one key for the sum of each node."""
import itertools
import node

own, markers = 0, itertools.count()


@node.handler
def add(body, src):
    global own
    with node.lock:
        own += body["delta"]
        node.insist("seq-kv", type="write", key=node.name, value=own)


@node.handler
def read(body, src):
    if "fresh" in node.changes:
        node.insist("seq-kv", type="write", key="marker", value=[node.name, next(markers)])
    return {"value": sum(node.insist("seq-kv", type="read", key=each).get("value", 0) for each in node.names)}


node.run()
