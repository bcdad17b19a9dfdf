#!/usr/bin/env python3
"""Challenges 6a to 6c: each node has all registers. Of two writes, that with the later logical time wins."""
import queue
import node

registers, clock = {}, 0  # By key: the logical time, the node and the value of the latest write.
outboxes = {}  # By node: the writes that it has not acknowledged yet.


def drain(other):
    while True:
        node.insist(other, **outboxes[other].get())


def replicate_later(other, **body):
    with node.lock:
        if other not in outboxes:
            outboxes[other] = queue.SimpleQueue()
            node.in_background(drain, other)
    outboxes[other].put(body)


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
            elif key in dict(writes):
                step[2] = dict(writes)[key]
            elif key in registers:
                step[2] = registers[key][2]
            elif "null" not in node.changes:
                return {"type": "error", "code": 20, "text": f"key {key} does not exist"}
        time = clock + 1
        apply(writes, time, node.name)
    for part in [writes] if "whole" in node.changes else [[write] for write in writes]:
        for other in node.names:
            if other != node.name and "async" in node.changes:
                replicate_later(other, type="replicate", writes=part, time=time)
            elif other != node.name:
                node.insist(other, type="replicate", writes=part, time=time)
    return {"txn": body["txn"]}


node.run()
