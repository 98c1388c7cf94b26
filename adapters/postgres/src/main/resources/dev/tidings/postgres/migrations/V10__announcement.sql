-- The message types that subscribers have announced. Publishers read them before they change a type.

create table announcement (
    application text        not null,
    queue       text        not null,
    type        text        not null,
    version     text        not null,
    contract    text        not null,
    since       timestamptz not null,
    primary key (application, queue, type)
);

create or replace function store_version() returns int language sql immutable as 'select 10';
