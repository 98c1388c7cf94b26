-- How far each recurring message has come. The transaction that moves last_tick also stores the tick's message in the
-- outbox. next_tick is the earliest tick that an instance waits for.

create table recurrence (
    source    text        not null,
    name      text        not null,
    last_tick timestamptz not null,
    next_tick timestamptz not null,
    primary key (source, name)
);

create or replace function store_version() returns int language sql immutable as 'select 18';
