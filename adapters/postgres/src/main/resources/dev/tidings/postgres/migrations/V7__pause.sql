-- Subscriptions that a person has paused.

create table subscription_pause (
    queue text        primary key,
    why   text        not null,
    since timestamptz not null default clock_timestamp()
);

create or replace function store_version() returns int language sql immutable as 'select 7';
