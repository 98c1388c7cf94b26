-- Messages to publish at a later time.

create table scheduled (
    source         text        not null,
    message_id     text        not null,
    due_at         timestamptz not null,
    -- Orders messages that are due at the same moment.
    seq            bigint      generated always as identity,
    lane           smallint    not null,
    subject        text,
    must_route     boolean     not null,
    exchange       text        not null,
    routing_key    text        not null,
    type           text        not null,
    time           timestamptz not null,
    content_type   text        not null,
    correlation_id text        not null,
    traceparent    text,
    tracestate     text,
    body           bytea       not null,
    primary key (source, message_id)
);

-- Finds due messages in order.
create index scheduled_due on scheduled (due_at, seq);

-- Moves due messages to the outbox, in order. Only one instance does this at a time, because two would mix up the ids
-- of a subject. Another instance moves nothing meanwhile.
--
-- A message is skipped while a transaction cancels it. If that transaction rolls back, the message moves later, and may
-- come after newer ones of its subject. As in the outbox, the transaction gets its own id before it draws ids for rows.
--
-- from_due skips rows that are due before it. The caller has checked them recently, and an old snapshot may keep many
-- deleted ones in the index. Returns the time of this check and the time when the next message is due.
create function scheduled_move(row_limit int, from_due timestamptz default '-infinity')
    returns table (moved int, looked_at timestamptz, next_due timestamptz)
    language plpgsql volatile set search_path from current as $$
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
            select s.ctid as place from scheduled s
             where s.due_at >= from_due and s.due_at <= by_now
             order by s.due_at, s.seq limit row_limit for update skip locked),
        gone as (
            -- By ctid, which is stable while the rows are locked. The planner might turn a join into a scan of all
            -- rows.
            delete from scheduled s where s.ctid = any(array(select place from due))
            returning s.*)
        insert into outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                content_type, correlation_id, traceparent, tracestate, body)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.content_type, g.correlation_id, g.traceparent, g.tracestate, g.body
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;

-- Cancels a message. Returns false if it is not there any more.
create function scheduled_cancel(of_source text, of_id text) returns boolean
    language plpgsql volatile set search_path from current as $$
begin
    delete from scheduled where source = of_source and message_id = of_id;
    return found;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 3';
