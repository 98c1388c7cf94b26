-- Scheduled and recurring messages.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

create table recurrence (
    source    text not null,
    name      text not null,
    last_tick timestamptz not null,
    next_tick timestamptz not null,
    PRIMARY KEY (source, name)
);

create table scheduled (
    source         text not null,
    message_id     text not null,
    due_at         timestamptz not null,
    -- Orders messages that are due at the same moment.
    seq            bigint not null generated always as identity,
    lane           smallint not null,
    subject        text,
    must_route     boolean not null,
    exchange       text not null,
    routing_key    text not null,
    type           text not null,
    time           timestamptz not null,
    media_type     text not null,
    correlation_id text not null,
    traceparent    text,
    tracestate     text,
    body           bytea not null,
    headers        json,
    is_linked      boolean,
    PRIMARY KEY (source, message_id)
);

-- Finds due messages in order.
CREATE INDEX scheduled_due ON scheduled (due_at, seq);

-- Cancels a message. Returns false if it is not there any more.
create function scheduled_cancel(of_source text, of_id text)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    delete from scheduled where source = of_source and message_id = of_id;
    return found;
end $$;

-- Moves due messages to the outbox, in order. Only one instance does this at a time, because two would mix up the ids
-- of a subject. Another instance moves nothing meanwhile. The move ends with the message that brings it to 1 MiB.
--
-- A message is skipped while a transaction cancels it. If that transaction rolls back, the message moves later, and may
-- come after newer ones of its subject. As in the outbox, the transaction gets its own id before it draws ids for rows.
--
-- from_due skips rows that are due before it. The caller has checked them recently, and an old snapshot may keep many
-- deleted ones in the index. Returns the time of this check and the time when the next message is due.
create function scheduled_move(row_limit integer, from_due timestamptz DEFAULT '-infinity'::timestamptz)
    returns TABLE(moved integer, looked_at timestamptz, next_due timestamptz)
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
#variable_conflict use_column
declare
    count int := 0;
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now timestamptz := clock_timestamp();
begin
    if exists (select from scheduled where due_at >= from_due and due_at <= by_now)
            and pg_try_advisory_xact_lock(hashtext('tidings scheduled'), 'scheduled'::regclass::oid::int) then
        perform pg_current_xact_id();
        with due as materialized (
            select s.ctid as place, s.due_at, s.seq, octet_length(s.body) as size from scheduled s
             where s.due_at >= from_due and s.due_at <= by_now
             order by s.due_at, s.seq limit row_limit for update skip locked),
        measured as (select place, sum(size) over (order by due_at, seq rows unbounded preceding) - size as bytes_before from due),
        gone as (
            -- By ctid, which is stable while the rows are locked. The planner might turn a join into a scan of all
            -- rows.
            delete from scheduled s where s.ctid = any(array(select place from measured where bytes_before < 1048576))
            returning s.*)
        insert into outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers, unlinked_in, has_new_id)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.media_type, g.correlation_id, g.traceparent, g.tracestate, g.body, g.headers,
               case when coalesce(g.is_linked, not g.must_route and g.subject not like 'tidings:after:%')
                    then pg_current_xact_id() end, false
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;
