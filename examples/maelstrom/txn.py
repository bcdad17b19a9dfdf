#!/usr/bin/env python3
"""Challenges 6a to 6c: each node has all registers. Of two writes, that with the later logical time wins."""
import node

registers, clock = {}, 0  # By key: the logical time, the node and the value of the latest write.


def apply(writes, time, writer):
    global clock
    clock = max(clock, time)
    for key, value in writes:
        if (time, writer) >= registers.get(key, (0, ""))[:2]:
            registers[key] = (time, writer, value)


@node.handler
def replicate(body, src):
    with node.lock:
        apply(body["writes"], body["time"], src)


@node.handler
def txn(body, src):
    writes = []
    with node.lock:
        for step in body["txn"]:
            kind, key, value = step
            if kind == "w":
                writes.append((key, value))
            elif "own-writes" in node.changes and key in dict(writes):
                step[2] = dict(writes)[key]
            elif key in registers:
                step[2] = registers[key][2]
        time = clock + 1
        apply(writes, time, node.name)
    for part in [writes] if "whole" in node.changes else [[write] for write in writes]:
        for other in node.names:
            if other != node.name and "async" in node.changes:
                node.in_background(node.insist, other, type="replicate", writes=part, time=time)
            elif other != node.name:
                node.insist(other, type="replicate", writes=part, time=time)
    return {"txn": body["txn"]}


node.run()
