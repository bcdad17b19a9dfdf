from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import psycopg2


def orders(query):
    with closing(psycopg2.connect("postgres://postgres@db/postgres")) as db, db.cursor() as sql:
        sql.execute(query)
        return sorted(row[0] for row in sql)


def test_no_order_is_charged_twice():
    twice = orders("select order_id from charges group by 1 having count(*) > 1")
    assert not twice, f"charged twice: {twice}"


def test_confirmed_orders_are_charged():
    confirmed = {int(line) for line in Path("/data/confirmed").read_text().split()}
    lost = sorted(confirmed - set(orders("select order_id from charges")))
    assert not lost, f"confirmed but not charged: {lost}"


def test_service_accepts_orders_again():
    with closing(HTTPConnection("api", 8080, timeout=5)) as api:
        api.request("POST", "/orders/0")
        assert api.getresponse().status == 204
    assert 0 in orders("select order_id from charges")
