"""Places two orders a second for 30 seconds, and records the orders that the service confirms."""

import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException


def place(order):
    for host in ("api-1", "api-2"):
        try:
            with closing(HTTPConnection(host, 8080, timeout=0.25)) as api:
                api.request("POST", f"/orders/{order}")
                if api.getresponse().status == 204:
                    return True
        except (OSError, HTTPException) as error:
            print(f"order {order} on {host}: {error}")
    return False


end = time.monotonic() + 30
order = 0
with open("/data/confirmed", "w") as confirmed:
    while time.monotonic() < end:
        order += 1
        if place(order):
            print(order, file=confirmed)
        time.sleep(0.5)
