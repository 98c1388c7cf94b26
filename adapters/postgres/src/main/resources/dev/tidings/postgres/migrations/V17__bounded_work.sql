-- The work of a call depends neither on the length of a stream nor on the size of a backlog. Each function keeps its
-- signature, and callers of earlier releases come again after a short claim or move.

-- Appends events with tags, otherwise as event_append. tags[i] belongs to the event with the number tagged[i].
create or replace function event_append_tagged(
    append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[], types text[], dataschemas text[],
    times timestamptz[], correlations text[], causations text[], texts text[], tags text[], tagged int[],
    out version bigint, out conflict boolean)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
#variable_conflict use_column
begin
    perform event_tag_lock(tags, false);
    select a.version, a.conflict into version, conflict
      from event_append(append_id, of_type, of_id, wanted, ids, sources, types, dataschemas, times, correlations, causations, texts) a;
    if conflict then return; end if;
    insert into event_tag (tag, position, type)
    select t.tag, e.position, e.type
      from unnest(tags, tagged) t (tag, number)
     -- "offset 0" makes the planner look up each event. With a join, it reads the whole stream if most streams are short.
     cross join lateral (select o.position, o.type, o.id from event o
                          where o.stream_type = of_type and o.stream_id = of_id
                            and o.version = event_append_tagged.version - cardinality(ids) + t.number offset 0) e
     -- A repeated append has other ids, and changes nothing.
     where e.id = ids[t.number]
        on conflict do nothing;
end $$;

-- Returns events that have all tags of an item, by position. tags[i] belongs to items[i].
--
-- The locks come first. The query is a statement of its own, so it sees the events of all transactions for which it has
-- waited. This does not work in a transaction with one snapshot for all statements.
create or replace function event_read_tagged(types text[], tags text[], items int[], after bigint, row_limit int) returns setof event
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
declare
    first_tags text[];
    first_items int[];
begin
    if current_setting('transaction_isolation') not in ('read committed', 'read uncommitted') then
        raise exception 'A consistency boundary needs a transaction that is READ COMMITTED, and this one is %.',
            upper(current_setting('transaction_isolation')) using errcode = 'feature_not_supported';
    end if;
    perform event_tag_lock(tags, true);
    -- The first tag of each item finds the events, and the other tags are checked. So a common tag costs nothing if the
    -- first one is rare.
    select array_agg(f.tag), array_agg(f.item) into first_tags, first_items
      from (select distinct on (u.item) u.tag, u.item
              from unnest(tags, items) with ordinality u (tag, item, number) order by u.item, u.number) f;
    -- Each item stops at the limit, so later events cost nothing. "offset 0" keeps the planner from reading a whole
    -- table, which is cheap only while the table is small.
    return query
    select e.*
      from (select distinct t.position
              from unnest(first_tags, first_items) first (tag, item)
             cross join lateral (
                   select f.position from event_tag f
                    where f.tag = first.tag and f.position > after and f.type = any(types)
                      and not exists (select from unnest(tags, items) other (tag, item)
                                       where other.item = first.item and other.tag <> first.tag
                                         and not exists (select from event_tag o
                                                          where o.tag = other.tag and o.position = f.position offset 0)
                                      offset 0)
                    order by f.position limit row_limit) t
             order by t.position limit row_limit) found
     cross join lateral (select * from event where position = found.position offset 0) e
     order by found.position;
end $$;

-- Claims due messages, the oldest due time first. Of messages that block their subject, only the first can be claimed.
-- It is marked by "leads", so that the next claim need not check again. is_suspect selects the suspected poison
-- messages.
--
-- The claim ends with the message that brings it to 1 MiB. octet_length tells the full size without reading the body.
create or replace function unhandled_claim(
    wanted_queue text, is_suspect boolean, row_limit int, lease_ms bigint, from_due timestamptz default '-infinity')
    returns setof unhandled
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
declare
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now timestamptz := clock_timestamp();
begin
    return query
    with due as materialized (
        select u.id, u.due_at, octet_length(coalesce(u.edited_body, u.body)) as size from unhandled u
         where u.queue = wanted_queue and u.state = 'RETRY' and u.due_at >= from_due and u.due_at <= by_now
           and (u.attempts > u.ended) = is_suspect
           -- From the end, as in unhandled_is_blocked.
           and (u.leads or not u.blocks or (
                   select before.id from unhandled before
                    where before.queue = u.queue and before.subject = u.subject and before.blocks
                      and before.state <> 'DISCARDED' and before.id < u.id
                    order by before.id desc limit 1) is null)
         order by u.due_at
         limit row_limit
         for update of u skip locked),
    measured as (select id, sum(size) over (order by due_at, id) - size as bytes_before from due)
    update unhandled u
       set due_at = clock_timestamp() + lease_ms * interval '1 ms', claim = u.claim + 1, attempts = u.attempts + 1,
           leads = true
     -- An array, because the planner might turn a join into a scan of all rows.
     where u.id = any(array(select id from measured where bytes_before < 1048576))
    returning u.*;
end $$;

-- Moves due messages to the outbox, in order. Only one instance does this at a time, because two would mix up the ids
-- of a subject. Another instance moves nothing meanwhile. The move ends with the message that brings it to 1 MiB.
--
-- A message is skipped while a transaction cancels it. If that transaction rolls back, the message moves later, and may
-- come after newer ones of its subject. As in the outbox, the transaction gets its own id before it draws ids for rows.
--
-- from_due skips rows that are due before it. The caller has checked them recently, and an old snapshot may keep many
-- deleted ones in the index. Returns the time of this check and the time when the next message is due.
create or replace function scheduled_move(row_limit int, from_due timestamptz default '-infinity')
    returns table (moved int, looked_at timestamptz, next_due timestamptz)
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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
                content_type, correlation_id, traceparent, tracestate, body)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.content_type, g.correlation_id, g.traceparent, g.tracestate, g.body
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;

create or replace function store_version() returns int language sql immutable as 'select 17';
