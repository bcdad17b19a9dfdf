#!/usr/bin/env python3
"""Challenge 1: answers each request with its own content."""
import json, sys

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    body["type"] += "_ok"
    if "reply" in sys.argv:
        body["in_reply_to"] = body.pop("msg_id")
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
