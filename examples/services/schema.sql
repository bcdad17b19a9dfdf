create table orders (id integer primary key);
create table charges (order_id integer not null references orders, cents integer not null);
