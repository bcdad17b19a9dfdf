#!/usr/bin/python3
"""A single node for several workloads. It is correct, unless its argument is one of the mistakes below."""
import ctypes, json, mmap, os, random, select, sys, time

mode = sys.argv[1]
identifiers = random.Random(time.time_ns() // 1000)
name, peers, seen, logs, echoes = None, [], [], {}, 0


def respond(asked):
    global name, peers, echoes
    kind = asked["type"]
    if kind == "init":
        name, peers = asked["node_id"], asked["node_ids"]
    elif kind == "echo":
        echoes += 1
        wrong = "x\n::error::y ##[error]z"
        return None if mode == "every-other-echo" and echoes % 2 else {"echo": wrong if mode == "command" else asked["echo"]}
    elif kind == "generate":
        return {"id": identifiers.random()}
    elif kind == "broadcast":
        seen.append(asked["message"])
        time.sleep(0.8 if mode == "slow-and-lossy" else 0)
        return {"extra-field": {"message": 1}, "no-writes": {"type": "error", "code": 10}, "null-msg-id": {"msg_id": None}}.get(mode, {})
    elif kind == "read" and mode == "no-final-read" and time.monotonic() - started > 5:
        return None
    elif kind == "read":
        wrong = {"value": {"value": seen}, "object": {"messages": {}}, "slow-and-lossy": {"messages": seen[1:]}, "no-writes": {"messages": []}}
        return wrong.get(mode, {"messages": seen or None})
    elif kind == "send":
        log = logs.setdefault(asked["key"], [])
        log.append([len(log), asked["msg"]])
        return {"offset": len(log) - 1}
    elif kind == "poll":
        found = {key: logs.get(key, [])[first:] for key, first in asked["offsets"].items()}
        return {"msgs": {key: [pair[1] for pair in log] for key, log in found.items()} if mode == "no-offsets" else found}
    elif kind == "commit_offsets" and mode == "no-commit":
        return {"type": "error", "code": 10}
    elif kind == "list_committed_offsets":
        return {"offsets": {}}
    elif kind == "txn":
        return {"txn": [step for step in asked["txn"] if step[0] == "r"]}
    return {}


started = time.monotonic()
print("started in", os.getcwd(), file=sys.stderr)
if mode == "rdrand":
    code = mmap.mmap(-1, 4096, flags=mmap.MAP_PRIVATE, prot=7)
    code.write(bytes.fromhex("480fc7f0c3"))  # rdrand rax; ret
    print(ctypes.CFUNCTYPE(ctypes.c_long)(ctypes.addressof(ctypes.c_char.from_buffer(code)))(), file=sys.stderr)
if mode == "panic":
    sys.exit("panic: the cause" + 100 * "\na stack frame")
while True:
    while mode == "busy-polling" and not select.select([sys.stdin], [], [], 0)[0]:
        pass
    request = json.loads(sys.stdin.readline())
    if mode == "storm" and name:
        print(2 * (json.dumps({"src": name, "dest": name, "body": {"type": "again"}}) + "\n"), end="", flush=True)
        continue
    fields = respond(request["body"])
    if fields is not None:
        body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"], **fields}
        if mode == "no-in-reply-to" and body["type"] != "init_ok":
            del body["in_reply_to"]
        response = {"id": request["id"], "src": "node" if mode == "wrong-src" else name, "dest": "n9" if mode == "wrong-dest" else request["src"], "body": body}
        with open("/dev/stdout", "w") as output:
            print(json.dumps({**response, "time": 1} if mode == "extra-envelope" else response), file=output)
