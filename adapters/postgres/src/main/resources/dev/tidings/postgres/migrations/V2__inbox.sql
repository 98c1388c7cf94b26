-- The inbox.

-- Messages that took effect. The primary key detects duplicates.
create table inbox (
    consumer   text        not null,
    source     text        not null,
    id         text        not null,
    -- The message's own time; 1970-01-01 if it has none. A duplicate has the same time, so it belongs to the same
    -- partition.
    time       timestamptz not null,
    handled_at timestamptz not null default clock_timestamp(),
    primary key (consumer, source, id, time)
) partition by range (time);

-- Messages without a time. They may be many, so they are not in inbox_rest, which each new partition scans.
create table inbox_untimed partition of inbox for values from (minvalue) to ('1970-01-01 00:00:00.000001Z');

-- Finds old rows to delete.
create index inbox_untimed_handled_at on inbox_untimed (handled_at);

-- Messages of days without a partition: very old ones, and those from the future.
create table inbox_rest partition of inbox default;

-- Finds old rows to delete.
create index inbox_rest_handled_at on inbox_rest (handled_at);

-- The newest message time that each consumer has reached. The slowest consumer decides which messages can be forgotten.
create table inbox_consumer (
    consumer   text        primary key,
    progress   timestamptz not null,
    updated_at timestamptz not null default clock_timestamp()
);

-- The inbox has forgotten messages from before this time: nobody can tell whether they were handled.
create table inbox_horizon (
    forgotten_before timestamptz not null default '-infinity',
    singleton        boolean     primary key default true check (singleton)
);

insert into inbox_horizon default values;

-- Creates the partition of a day (UTC), and moves that day's rows from inbox_rest to it. Returns false if the locks are
-- not available in time. Inserts queue behind this function, so it waits only briefly.
create function inbox_add_day(day date, wait_ms int default 1000) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    name text := 'inbox_' || to_char(day, 'YYYYMMDD');
    first timestamptz := day::timestamp at time zone 'UTC';
    next timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
    if to_regclass(name) is not null then
        return true;
    end if;
    perform set_config('lock_timeout', wait_ms || 'ms', true);
    -- Stops inserts before they choose a partition. A lock on inbox_rest alone is too late: an insert that waits for it
    -- has chosen inbox_rest, and fails once the day has its own partition.
    lock table only inbox in share row exclusive mode;
    -- Another instance may have created it. A session only sees that after it has locked a table.
    if to_regclass(name) is not null then
        return true;
    end if;
    -- "attach partition" needs this lock anyway. If it is not available, no work is lost yet.
    lock table inbox_rest in access exclusive mode;
    execute format('create table %I (like inbox including defaults including constraints)', name);
    execute format('with moved as (delete from inbox_rest where time >= %L and time < %L returning *)'
                   ' insert into %I select * from moved', first, next, name);
    execute format('alter table inbox attach partition %I for values from (%L) to (%L)', name, first, next);
    return true;
exception when lock_not_available then
    -- The locks of this block are released.
    return false;
end $$;

-- Forgets messages from before this time. Returns the partitions that end before it, for inbox_drop_day.
create function inbox_forget(before timestamptz) returns setof text
    language plpgsql volatile set search_path from current as $$
begin
    update inbox_horizon set forgotten_before = before where singleton and forgotten_before < before;
    return query
    select c.relname::text from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'inbox'::regclass and c.relname ~ '^inbox_\d{8}$'
       and to_date(substr(c.relname, 7), 'YYYYMMDD') + 1 <= (before at time zone 'UTC')::date
     order by c.relname;
end $$;

-- Drops the partition of a day. Returns false if the locks are not available in time.
--
-- It takes the lock of the day first, and polls for it instead of queueing. While a backup reads the day, lookups lock
-- the day as well, and would have to wait behind a queued lock.
create function inbox_drop_day(name text, wait_ms int default 1000) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    until constant timestamptz := clock_timestamp() + wait_ms * interval '1 ms';
begin
    -- This function has the rights of the tables' owner, so it must not drop other tables.
    if name !~ '^inbox_\d{8}$' then
        raise exception '% is not the partition of a day', name;
    end if;
    loop
        begin
            execute format('lock table %I in access exclusive mode nowait', name);
            exit;
        exception when lock_not_available then
            if clock_timestamp() >= until then
                return false;
            end if;
            perform pg_sleep(least(wait_ms / 10000.0, 0.1));
        end;
    end loop;
    perform set_config('lock_timeout', wait_ms || 'ms', true);
    lock table only inbox in access exclusive mode;
    lock table inbox_rest in access exclusive mode;
    execute format('drop table %I', name);
    return true;
exception
    when undefined_table then
        return true;
    -- The locks of this block are released.
    when lock_not_available or deadlock_detected then
        return false;
end $$;

-- Deletes rows outside the daily partitions that were handled longer ago than the retention. Rows with a time must also
-- be from before the horizon.
create function inbox_forget_rest(retention_ms bigint) returns int
    language plpgsql volatile set search_path from current as $$
declare
    untimed int;
    others int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed u where u.handled_at < until;
    get diagnostics untimed = row_count;
    delete from inbox_rest r where r.handled_at < until and r.time < horizon;
    get diagnostics others = row_count;
    return untimed + others;
end $$;

-- A service need not own the tables. These two functions change tables, so they run with the rights of the owner. Their
-- search path is fixed, and only roles with a grant may call them.
do $$
declare
    f regprocedure;
begin
    foreach f in array array['inbox_add_day(date, int)', 'inbox_drop_day(text, int)']::regprocedure[] loop
        execute format('alter function %s security definer set search_path = %I, pg_temp', f, current_schema());
        execute format('revoke all on function %s from public', f);
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 2';
