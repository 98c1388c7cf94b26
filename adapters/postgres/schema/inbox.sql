-- The inbox, which detects duplicates.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- Messages that took effect. The primary key detects duplicates.
create table inbox (
    consumer   text not null,
    source     text not null,
    id         text not null,
    -- The message's own time; 1970-01-01 if it has none. A duplicate has the same time, so it belongs to the same
    -- partition.
    time       timestamptz not null,
    handled_at timestamptz not null default clock_timestamp(),
    run        text,
    content    bigint,
    PRIMARY KEY (consumer, source, id, "time")
) partition by RANGE ("time");

-- Finds the messages of one piece of work. A long mark names a run that may be a second one.
CREATE INDEX inbox_run ON ONLY inbox (consumer, (length(run) > 28), "left"(run, 18)) WHERE run IS NOT NULL;

-- The newest message time that each consumer has reached. The slowest consumer decides which messages can be forgotten.
create table inbox_consumer (
    consumer   text not null,
    progress   timestamptz not null,
    updated_at timestamptz not null default clock_timestamp(),
    PRIMARY KEY (consumer)
);

-- The inbox has forgotten messages from before this time: nobody can tell whether they were handled.
create table inbox_horizon (
    forgotten_before timestamptz not null default '-infinity'::timestamptz,
    singleton        boolean not null default true,
    PRIMARY KEY (singleton),
    CHECK (singleton)
);

-- Messages of days without a partition: very old ones, and those from the future.
create table inbox_rest partition of inbox DEFAULT;

-- Finds old rows to delete.
CREATE INDEX inbox_rest_handled_at ON inbox_rest (handled_at);

-- Messages without a time. They may be many, so they are not in inbox_rest, which each new partition scans.
create table inbox_untimed partition of inbox FOR VALUES FROM (MINVALUE) TO ('1970-01-01 00:00:00.000001+00');

-- Finds old rows to delete.
CREATE INDEX inbox_untimed_handled_at ON inbox_untimed (handled_at);

-- Creates the partition of a day (UTC), and moves that day's rows from inbox_rest to it. Returns false if the locks are
-- not available in time. Inserts queue behind this function, so it waits only briefly.
create function inbox_add_day(day date, wait_ms integer DEFAULT 1000)
    returns boolean
    language plpgsql security definer
    set search_path = tidings, pg_temp
as $$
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
revoke all on function inbox_add_day(date,integer) from public;

-- Drops the partition of a day. Returns false if the locks are not available in time.
--
-- It takes the lock of the day first, and polls for it instead of queueing. While a backup reads the day, lookups lock
-- the day as well, and would have to wait behind a queued lock.
create function inbox_drop_day(name text, wait_ms integer DEFAULT 1000)
    returns boolean
    language plpgsql security definer
    set search_path = tidings, pg_temp
as $$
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
revoke all on function inbox_drop_day(text,integer) from public;

-- Forgets messages from before this time. Returns the partitions that end before it, for inbox_drop_day.
create function inbox_forget(before timestamptz)
    returns SETOF text
    language plpgsql
    set search_path = tidings
as $$
begin
    update inbox_horizon set forgotten_before = before where singleton and forgotten_before < before;
    return query
    select c.relname::text from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'inbox'::regclass and c.relname ~ '^inbox_\d{8}$'
       and to_date(substr(c.relname, 7), 'YYYYMMDD') + 1 <= (before at time zone 'UTC')::date
     order by c.relname;
end $$;

-- Deletes rows outside the daily partitions that were handled longer ago than the retention. Rows with a time must also
-- be from before the horizon. It deletes at most 10,000 rows of each table, so that it ends within a timeout.
create function inbox_forget_some(retention_ms bigint)
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off
as $$
declare
    untimed int;
    others int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed
     where ctid = any(array(select u.ctid from inbox_untimed u where u.handled_at < until order by u.handled_at limit 10000));
    get diagnostics untimed = row_count;
    delete from inbox_rest
     where ctid = any(array(select r.ctid from inbox_rest r where r.handled_at < until and r.time < horizon
                             order by r.handled_at limit 10000));
    get diagnostics others = row_count;
    return untimed + others;
end $$;

-- Returns whether a copy of a message took effect, whatever its time was. It searches each partition of the inbox.
create function inbox_knows(of_consumer text, of_source text, of_id text)
    returns boolean
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off
        set plan_cache_mode = force_generic_plan
as $$
begin
    return exists (select from inbox i where i.consumer = of_consumer and i.source = of_source and i.id = of_id);
end $$;

-- Returns the state of a message that arrives: SEEN (it took effect), WAITING (it is in unhandled), FORGOTTEN (it is
-- too old to tell), BLOCKED (it must wait for its subject) or UNSEEN.
create function inbox_lookup(consumer text, source text, id text, "time" timestamptz, subject text DEFAULT NULL::text)
    returns text
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
begin
    if exists (select from inbox i
                where i.consumer = inbox_lookup.consumer and i.source = inbox_lookup.source
                  and i.id = inbox_lookup.id and i.time = inbox_lookup.time) then
        return 'SEEN';
    elsif exists (select from unhandled u
                   where u.queue = inbox_lookup.consumer and u.source = inbox_lookup.source
                     and u.message_id = inbox_lookup.id) then
        return 'WAITING';
    elsif "time" > '1970-01-01Z' and "time" < (select forgotten_before from inbox_horizon where singleton) then
        return 'FORGOTTEN';
    -- From the end, as in unhandled_is_blocked.
    elsif inbox_lookup.subject is not null and (
                  select u.id from unhandled u
                   where u.queue = inbox_lookup.consumer and u.subject between inbox_lookup.subject and inbox_lookup.subject
                     and u.blocks and u.state <> 'DISCARDED'
                   order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null then
        return 'BLOCKED';
    else
        return 'UNSEEN';
    end if;
end $$;

-- Answers as inbox_lookup does, for many messages in their order. Where "searches" is true, it finds a copy whatever
-- its time was, as inbox_knows does. Subqueries with a limit keep the planner from reading a whole table for all messages.
create function inbox_lookup_all(consumers text[], sources text[], ids text[], times timestamptz[], subjects text[],
        searches boolean[])
    returns SETOF text
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off
        set plan_cache_mode = force_generic_plan
as $$
declare
    seen boolean[];
    searched int;
begin
    if true = all(searches) then
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id limit 1)
                        from unnest(consumers, sources, ids) with ordinality k(consumer, source, id, ord) order by k.ord);
    else
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id and i.time = k.time
                               limit 1)
                        from unnest(consumers, sources, ids, times) with ordinality k(consumer, source, id, time, ord)
                       order by k.ord);
        -- A search reads each partition, so one message must not bring it on all the others.
        foreach searched in array array_positions(searches, true) loop
            seen[searched] := inbox_knows(consumers[searched], sources[searched], ids[searched]);
        end loop;
    end if;
    return query
    select case when k.is_seen then 'SEEN'
                when (select true from unhandled u
                       where u.queue = k.consumer and u.source = k.source and u.message_id = k.id limit 1) then 'WAITING'
                when k.time > '1970-01-01Z' and k.time < (select forgotten_before from inbox_horizon where singleton)
                then 'FORGOTTEN'
                when k.subject is not null and (
                         select u.id from unhandled u
                          where u.queue = k.consumer and u.subject between k.subject and k.subject
                            and u.blocks and u.state <> 'DISCARDED'
                          order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null then 'BLOCKED'
                else 'UNSEEN' end
      from unnest(consumers, sources, ids, times, subjects, seen)
           with ordinality k(consumer, source, id, time, subject, is_seen, ord)
     order by k.ord;
end $$;
