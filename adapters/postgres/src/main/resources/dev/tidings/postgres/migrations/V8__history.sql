-- The history of messages, for people.

-- One partition for each day (UTC), used again after eight days. Truncating a partition is cheap for any number of
-- rows.
create table message_history (
    -- Days since 1970, modulo eight.
    day            smallint    not null,
    at             timestamptz not null,
    message_id     text        not null,
    correlation_id text,
    causation_id   text,
    type           text,
    subject        text,
    event          text        not null,
    -- Exchange and routing key, or a queue.
    place          text        not null,
    attempt        int         not null,
    detail         text
) partition by list (day);

-- People search by any of these three.
create index message_history_id on message_history (message_id);
create index message_history_correlation on message_history (correlation_id);
create index message_history_subject on message_history (subject) where subject is not null;

do $$
begin
    for day in 0 .. 7 loop
        execute format('create table message_history_%s partition of message_history for values in (%s)', day, day);
    end loop;
end $$;

-- Empties tomorrow's partition, whose rows are a week old. Returns false if the lock is not available in time.
create function message_history_forget(wait_ms int default 100) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    tomorrow constant int := (extract(epoch from clock_timestamp())::bigint / 86400 + 1) % 8;
    is_empty boolean;
begin
    execute format('select not exists (select from message_history_%s)', tomorrow) into is_empty;
    if not is_empty then
        perform set_config('lock_timeout', wait_ms || 'ms', true);
        execute format('truncate message_history_%s', tomorrow);
    end if;
    return true;
exception when lock_not_available then
    return false;
end $$;

-- A service may not truncate tables, so this function runs with the rights of their owner, as in V2.
do $$
begin
    execute format('alter function message_history_forget(int) security definer set search_path = %I, pg_temp', current_schema());
end $$;
revoke all on function message_history_forget(int) from public;

create or replace function store_version() returns int language sql immutable as 'select 8';
