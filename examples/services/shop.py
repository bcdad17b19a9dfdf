"""A checkout service. POST /orders/ID must charge an order once, however often a client retries."""

import os
from contextlib import suppress
from functools import lru_cache
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2
import redis

# The bug: with "cache", only Redis detects a retry. With "database", the transaction does too.
IS_FIXED = os.environ["DEDUPLICATE_IN"] == "database"

cache = redis.Redis("cache", socket_timeout=0.2)


@lru_cache
def connection() -> psycopg2.extensions.connection:
    return psycopg2.connect(os.environ["DATABASE_URL"])


def charge(order: int) -> None:
    with suppress(redis.RedisError):
        if cache.exists(f"charged:{order}"):
            return
    with connection() as db, db.cursor() as sql:
        sql.execute("insert into orders values (%s) on conflict do nothing", [order])
        if IS_FIXED and sql.rowcount == 0:
            return
        sql.execute("insert into charges values (%s, 995)", [order])
    print("charged order", order)
    with suppress(redis.RedisError):
        cache.set(f"charged:{order}", 1)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        status = 204
        try:
            charge(int(self.path.removeprefix("/orders/")))
        except psycopg2.Error as error:
            print("database error:", str(error).partition("\n")[0])
            connection.cache_clear()
            status = 503
        with suppress(ConnectionError):
            self.send_response_only(status)
            self.end_headers()


if __name__ == "__main__":
    HTTPServer(("", 8080), Handler).serve_forever()
