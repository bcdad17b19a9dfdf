"""The protocol for the nodes in this folder. Each request is handled on a separate thread, so that a handler can wait for responses."""
import itertools, json, queue, sys, threading, traceback
from concurrent.futures import ThreadPoolExecutor

changes = sys.argv[1:]  # The arguments, each of which turns on one correction of the tutorial.
name, names = None, []
lock = threading.Lock()
_threads = ThreadPoolExecutor(max_workers=10_000)
_handlers, _waiting, _ids, _writing = {}, {}, itertools.count(1), threading.Lock()


def handler(function):
    """Registers a function for the messages whose type is its name. It gets body and sender, and returns the fields of the answer."""
    _handlers[function.__name__] = function


def send(dest, **body):
    with _writing:
        print(json.dumps({"src": name, "dest": dest, "body": body}), flush=True)


def ask(dest, **body):
    """Sends a request and returns the body of its answer; None if there is none within a second."""
    number = next(_ids)
    answers = _waiting[number] = queue.SimpleQueue()
    send(dest, msg_id=number, **body)
    try:
        return answers.get(timeout=1)
    except queue.Empty:
        print(f"{dest} has not answered {body}", file=sys.stderr, flush=True)
    finally:
        del _waiting[number]


def insist(dest, **body):
    """Repeats a request until it is answered."""
    while not (answer := ask(dest, **body)):
        pass
    return answer


def in_background(function, *arguments, **named):
    def call():
        try:
            function(*arguments, **named)
        except Exception:
            traceback.print_exc()

    _threads.submit(call)


def _answer(src, body):
    fields = _handlers[body["type"]](body, src) or {}
    if "msg_id" in body:
        send(src, **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})


@handler
def init(body, src):
    global name, names
    name, names = body["node_id"], body["node_ids"]


def run():
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if "in_reply_to" not in body:
            in_background(_answer, message["src"], body)
        elif answers := _waiting.get(body["in_reply_to"]):
            answers.put(body)
