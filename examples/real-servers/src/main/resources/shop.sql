create table stock (item bigint primary key, amount bigint not null);
insert into stock values (7, 100);

create table orders (id bigserial primary key, item bigint not null, request text unique);
