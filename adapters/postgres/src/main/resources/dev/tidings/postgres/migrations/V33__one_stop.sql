-- The one stop. No instance of previews 2 to 6 may run during or after this migration.
--
-- The check below finds those that run. One that was cut off or paused may come back, so everything whose meaning
-- changes here gets a new name. Such an instance then fails, and neither misreads a row nor writes one in the old form.

-- An instance shows itself in three ways, and withdraws each when it stops. Its relay has no lease while the broker is
-- down. Only previews 5 and 6 have a declaration. Preview 4 reports every minute.
--
-- The times count from the start of the transaction, because earlier migrations in it may have blocked the renewals.
-- The first look precedes the locks, so that the traffic of a running instance cannot hide the reason behind a timeout.
do $$
declare
    running record;
begin
    for look in 1..2 loop
        select string_agg(distinct name, ', ') as names, max(until) as until into running
          from (select owner, expires_at from outbox_relay
                union all
                select instance, seen_at + interval '25 seconds' from service_declaration
                union all
                select name, seen_at + interval '90 seconds' from service_instance
                 where not is_stopped and name not in (select instance from service_declaration)) signs (name, until)
         where until > now();
        if running.names is not null then
            raise exception 'Instances of an earlier release of Tidings still run on schema %, and this upgrade needs one stop. '
                'Stop all instances of the service, and then migrate again. If they were killed, wait until %. Instances: %',
                current_schema(), date_trunc('second', running.until + interval '1 second'), running.names;
        end if;
        lock table outbox_relay, service_declaration, service_instance, outbox, outbox_unrouted, scheduled, archive, saga,
                   saga_participation in access exclusive mode;
    end loop;
end $$;

-- Old relays can no longer renew a lease: they name a former column, or leave is_behind empty.
alter table outbox_relay drop column knows_reservations, alter column shares drop default;
alter table outbox_relay rename column shares to is_behind;

-- The headers of a message, other than its trace context, get a column. It is null if there are none. They used to follow
-- the content type as JSON, padded to 256 characters.
do $$
declare
    mark constant text := '; tidings-headers=';
    messages text;
begin
    foreach messages in array array['outbox', 'outbox_unrouted', 'scheduled', 'archive'] loop
        execute format('alter table %I rename column content_type to media_type', messages);
        execute format('alter table %I add column headers json', messages);
        execute format('update %I set media_type = split_part(media_type, $1, 1),
                                      headers = rtrim(substr(media_type, strpos(media_type, $1) + length($1)))::json
                         where length(media_type) >= 256 and strpos(media_type, $1) > 0', messages) using mark;
    end loop;
end $$;

-- The context of a saga gets a column. It is null if there is none. It used to be an entry among the answers.
alter table saga add column context text;
with moved as (delete from saga_participation where step = 'tidings context' returning saga, done #>> '{}' as context)
update saga s set context = m.context from moved m where s.id::text = m.saga and s.version > 0;

-- Preview 2 announced under its source alone. With an id, a running version removes these rows like those of any other.
update announcement set application = application || ' preview-2' where application not like '% %';

drop procedure hint_planner();
drop function
    needs_attention(int), inbox_forget_rest(bigint), lock_participation(text, text), saga_wait_version(text),
    saga_begin(uuid, text, int, text, text, text, jsonb, jsonb, timestamptz, text, text, text, text),
    outbox_claim(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], int, bigint),
    outbox_claim_new(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], int, bigint),
    outbox_unrouted_keep(smallint, text, text, text, text, text, text, text, timestamptz, text, text, text, text, bytea);

create function outbox_claim(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[],
        sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint)
    returns table (xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint,
        subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text,
        "time" timestamptz, media_type text, correlation_id text, traceparent text, tracestate text, body bytea,
        headers json, held boolean, attempts smallint, age_ms bigint, behind bigint)
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
#variable_conflict use_column
declare
    lane_limit int := least(row_limit, 4 * row_limit / greatest(1, cardinality(lanes)) + 1);
    due_limit bigint := (byte_limit + 1) / 2;
begin
    return query
    with mine as materialized (
        select p.lane, p.after, p.ord, p.sweep_after, p.sweep_to
          from unnest(lanes, epochs, afters, sweep_afters, sweep_tos) with ordinality p(lane, epoch, after, sweep_after, sweep_to, ord)
          join outbox_lane l on l.lane = p.lane and l.epoch = p.epoch
         where l.owner = me and l.expires_at > clock_timestamp()),
    swept as materialized (
        select o.lane, o.id
          from mine m
         cross join lateral (select o.lane, o.id from outbox o
                              where m.sweep_to > 0 and o.lane = m.lane and o.id > m.sweep_after and o.id <= m.sweep_to
                                and o.held_until is null
                              order by o.id limit row_limit) o
         limit row_limit),
    wanted as (
        select a.lane, a.id from unnest(wanted_lanes, wanted_ids) a(lane, id) join mine m on m.lane = a.lane
        union
        select lane, id from swept),
    due as (
        select d.*, row_number() over (partition by d.lane order by d.id) as rank
          from (select m.ord, o.lane, o.id from mine m
                 cross join lateral (select o.lane, o.id from outbox o
                                      where o.lane + 0 = m.lane and o.held_until <= now()
                                      order by o.lane + 0, o.held_until, o.id limit lane_limit) o) d
         order by rank, d.ord limit row_limit),
    -- No new rows after an incomplete sweep: it may have missed rows that must leave first.
    fresh_share as materialized (
        select f.*, row_number() over (partition by f.lane order by f.id) as rank
          from (select m.ord, o.lane, o.id from mine m
                 cross join lateral (select o.lane, o.id from outbox o
                                      where o.lane = m.lane and o.id > m.after and o.held_until is null
                                      order by o.id limit lane_limit) o
                 where (select count(*) from swept) < row_limit) f),
    -- Uses the rest of the limit for lanes that have more rows.
    fresh_rest as (
        select l.ord, o.lane, o.id, lane_limit + row_number() over (partition by o.lane order by o.id) as rank
          from (select lane, ord, max(id) as last, count(*) as rows from fresh_share group by lane, ord) l
         cross join lateral (select o.lane, o.id from outbox o
                              where o.lane = l.lane and o.id > l.last and o.held_until is null
                              order by o.id limit row_limit - (select count(*) from fresh_share)) o
         where l.rows = lane_limit and (select count(*) from fresh_share) < row_limit),
    fresh as (
        select f.* from (select ord, lane, id, rank from fresh_share
                         union all select ord, lane, id, rank from fresh_rest) f
         order by f.rank, f.ord limit row_limit),
    candidate as (
        select 0 as part, rank, ord, lane, id from due
        union all
        select 1, 0, 0, lane, id from wanted
        union all
        select 2, rank, ord, lane, id from fresh),
    measured as (
        select c.part, c.rank, c.ord, o.*, octet_length(o.body) as size,
               sum(octet_length(o.body)) over (partition by c.part = 0 order by c.part, c.rank, c.ord, o.lane, o.id) as total,
               coalesce(sum(octet_length(o.body)) filter (where c.part = 0) over (), 0) as due_bytes,
               count(*) filter (where c.part = 1) over () as wanted
          from candidate c
         -- "offset 0" makes the planner look up each candidate instead of reading all rows.
         cross join lateral (select o.* from outbox o
                              where o.lane = c.lane and o.id = c.id and (c.part = 0 or o.held_until is null) offset 0) o)
    select pg_snapshot_xmin(s.snapshot)::text::bigint, pg_snapshot_xmax(s.snapshot)::text::bigint + age(pg_snapshot_xmax(s.snapshot)::xid),
           (select count(*) from swept), m.wanted, m.part, m.lane, m.id, m.subject, m.must_route, m.exchange, m.routing_key,
               m.message_id, m.source, m.type, m.time, m.media_type, m.correlation_id, m.traceparent, m.tracestate, m.body,
               m.headers, m.held_until is not null, m.attempts,
               (extract(epoch from clock_timestamp() - m.created_at) * 1000)::bigint,
           case when m.subject is not null then
               (select h.id from outbox h
                 where h.lane + 0 = m.lane and h.subject = m.subject and h.id < m.id and h.held_until is not null
                   and h.given_up_at is null
                 order by h.lane + 0 desc, h.subject desc, h.id desc limit 1)
           end
      from (select pg_current_snapshot() as snapshot) s
      left join measured m
        on m.total - m.size < case when m.part = 0 then due_limit else byte_limit - least(m.due_bytes, due_limit) end
     order by m.part, m.rank, m.ord, m.lane, m.id;
end $$;

create function outbox_claim_new(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[],
        sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint)
    returns table (xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint,
        subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text,
        "time" timestamptz, media_type text, correlation_id text, traceparent text, tracestate text, body bytea,
        headers json, held boolean, attempts smallint, age_ms bigint, behind bigint)
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
declare
    lane_limit constant int := row_limit / greatest(1, cardinality(lanes));
begin
    if lane_limit > 0 and 0 = all(sweep_tos) then
        return query
        with mine as materialized (
            select p.lane, p.after, p.ord
              from unnest(lanes, epochs, afters) with ordinality p(lane, epoch, after, ord)
             cross join lateral (select l.owner, l.epoch, l.expires_at from outbox_lane l
                                  where l.lane between p.lane and p.lane order by l.lane desc limit 1) l
             where l.owner = me and l.expires_at > clock_timestamp() and l.epoch = p.epoch),
        taken as materialized (
            select 1 as part, 0::bigint as ord, o.*
              from (select distinct * from unnest(wanted_lanes, wanted_ids) a(lane, id)) a
             cross join lateral (select o.* from outbox o
                                  where o.lane = a.lane and o.id = a.id and o.held_until is null offset 0) o
             where a.lane = any(array(select m.lane from mine m))
            union all
            select 2, m.ord, o.*
              from mine m
             cross join lateral (select o.* from outbox o
                                  where o.lane = m.lane and o.id > m.after and o.held_until is null
                                  order by o.id limit lane_limit) o),
        -- No row if the bodies are too large, or if a lane may have more rows for which the others leave room.
        -- age() must run only if this query answers: it keeps its first reference, and outbox_claim takes a new snapshot.
        suits as materialized (
            select pg_snapshot_xmin(pg_current_snapshot())::text::bigint as xmin,
                   pg_snapshot_xmax(pg_current_snapshot())::text::bigint + age(pg_snapshot_xmax(pg_current_snapshot())::xid) as xmax,
                   sum(g.rows) filter (where g.ord = 0)::bigint as wanted
              from (select t.ord, count(*) as rows, sum(octet_length(t.body)) as bytes from taken t group by t.ord) g
            having coalesce(sum(g.bytes), 0) <= byte_limit
               and (coalesce(max(g.rows), 0) < lane_limit or sum(g.rows) filter (where g.ord > 0) >= row_limit - row_limit / 8))
        select s.xmin, s.xmax, 0::bigint, coalesce(s.wanted, 0), t.part, t.lane, t.id, t.subject, t.must_route, t.exchange,
               t.routing_key, t.message_id, t.source, t.type, t.time, t.media_type, t.correlation_id, t.traceparent,
               t.tracestate, t.body, t.headers, false, t.attempts,
               (date_part('epoch', clock_timestamp() - t.created_at) * 1000)::bigint, null::bigint
          from suits s
          left join taken t on true
         where (select h.id from outbox h where h.held_until is not null and h.given_up_at is null
                 order by h.lane + 0, h.subject, h.id limit 1) is null
           and (select h.id from outbox h where h.held_until < 'infinity'
                 order by outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason), h.held_until limit 1) is null
         order by t.ord, t.lane, t.id;
        if found then
            return;
        end if;
    end if;
    return query select * from outbox_claim(
        me, lanes, epochs, afters, sweep_afters, sweep_tos, wanted_lanes, wanted_ids, row_limit, byte_limit);
end $$;

create function outbox_unrouted_keep(of_lane smallint, of_subject text, of_exchange text, of_key text,
        reported_key text, of_id text, of_source text, of_type text, of_time timestamptz, of_media_type text,
        of_correlation_id text, of_traceparent text, of_tracestate text, of_body bytea, of_headers json)
    returns void
    language plpgsql
    set search_path from current set jit = off set lock_timeout = '5s'
as $$
declare
    own_key text;
    has_room boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    own_key := outbox_route_key(of_type, of_exchange, reported_key);
    select sum(kept) < 100000 and sum(kept_bytes) < 268435456 into has_room
      from outbox_route where type = of_type and not is_dismissed;
    if has_room then
        insert into outbox_unrouted (route_key, lane, subject, exchange, routing_key, message_id, source, type, time,
                                     media_type, correlation_id, traceparent, tracestate, body, headers)
        values (own_key, of_lane, of_subject, of_exchange, of_key, of_id, of_source, of_type, of_time,
                of_media_type, of_correlation_id, of_traceparent, of_tracestate, of_body, of_headers)
            on conflict do nothing;
        update outbox_route set kept = kept + 1, kept_bytes = kept_bytes + octet_length(of_body)
         where found and (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    elsif not has_room then
        update outbox_route set lost = lost + 1 where (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    end if;
end $$;

create or replace function outbox_unrouted_take(of_type text, kept_before timestamptz, fate text)
    returns integer
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off set lock_timeout = '5s'
as $$
declare
    taken int;
begin
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema())), pg_current_xact_id();
    with gone as (
        delete from outbox_unrouted
         where ctid = any(array(select ctid from outbox_unrouted where type = of_type and kept_at < kept_before
                                 order by kept_at, id limit 200))
        returning *),
    sent as (
        insert into outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                            media_type, correlation_id, traceparent, tracestate, body, headers)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, false, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.media_type, g.correlation_id, g.traceparent, g.tracestate,
               g.body, g.headers
          from (select * from gone where fate = 'SENT' order by kept_at, id) g),
    counted as (
        update outbox_route r
           set kept = r.kept - g.rows, kept_bytes = r.kept_bytes - g.bytes,
               lost = r.lost + case when fate = 'LOST' then g.rows else 0 end
          from (select exchange, route_key, count(*) as rows, sum(octet_length(body)) as bytes from gone group by 1, 2) g
         where (r.type, r.exchange, r.routing_key) = (of_type, g.exchange, g.route_key))
    select count(*) into taken from gone;
    -- Somebody may have deleted rows by hand.
    update outbox_route set kept = 0, kept_bytes = 0
     where type = of_type and kept <> 0 and not exists (select from outbox_unrouted where type = of_type);
    return taken;
end $$;

create or replace function scheduled_move(row_limit integer, from_due timestamptz default '-infinity'::timestamptz)
    returns table (moved integer, looked_at timestamptz, next_due timestamptz)
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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
                media_type, correlation_id, traceparent, tracestate, body, headers)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.media_type, g.correlation_id, g.traceparent, g.tracestate,
               g.body, g.headers
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;

create or replace function archive_copy()
    returns trigger
    language plpgsql
    set search_path from current set jit = off
as $$
declare
    bodiless constant text[] := (select without_bodies from archive_state where archived @> clock_timestamp());
begin
    if bodiless is not null then
        insert into archive
        select created_at, lane, id, clock_timestamp(), given_up_at is null, subject, must_route, exchange, routing_key,
               message_id, source, type, time, media_type, correlation_id, traceparent, tracestate,
               case when given_up_at is null and type <> all(bodiless) then body end, headers
          from deleted_rows
            on conflict do nothing;
    end if;
    return null;
end $$;

create function saga_begin(new_id uuid, new_name text, new_version integer, new_key text, new_status text,
        new_reason text, new_state jsonb, new_progress jsonb, new_due timestamptz, new_correlation text, cause text,
        cause_id text, steps text, new_context text)
    returns boolean
    language plpgsql
    set search_path from current
as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id, context)
    values (new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation,
            new_context)
        on conflict do nothing;
    if not found then
        return false;
    end if;
    if cause is not null then
        insert into saga_transition (saga, revision, cause, cause_id, to_status, steps)
        values (new_id, 0, cause, cause_id, new_status, steps);
    end if;
    return true;
end $$;

-- Locks the entry of a participant until the transaction ends, even if there is no entry yet. The query is a statement
-- of its own, so it sees what the previous holder of the lock has committed.
create function saga_participation_lock(of_saga text, of_step text)
    returns setof saga_participation
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_participation'::regclass::oid::text || ' ' || of_step || ' ' || of_saga, 0));
    return query select * from saga_participation p where p.saga = of_saga and p.step = of_step;
end $$;

-- Deletes rows outside the daily partitions that were handled longer ago than the retention. Rows with a time must also
-- be from before the horizon. It deletes at most 10,000 rows of each table, so that it ends within a timeout.
create or replace function inbox_forget_some(retention_ms bigint)
    returns integer
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off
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

-- Returns the running instances.
create or replace function service_running()
    returns table (instance text, source text, transport text, queues text[], held text[], bindings text[],
        is_moving boolean, seen_at timestamptz)
    language sql stable
    set search_path from current set enable_seqscan = off set jit = off
as $$
    select d.instance, d.source, d.transport, d.queues, d.held, d.bindings, d.is_moving, d.seen_at
      from service_declaration d
     where d.seen_at > now() - interval '25 seconds'
        or exists (select from outbox_relay r where r.owner = d.instance and r.expires_at > now())
$$;

-- Returns the number of the last migration that has run. Each migration replaces it.
create function store_last_migration() returns int language sql immutable as 'select 33';

-- Fails the start of previews 2 to 6, which ask this function for the number of the last migration.
create or replace function store_version() returns int language plpgsql as $$
begin
    raise exception 'These tables belong to a newer release of Tidings, and this release cannot use them. Start the newer release.';
end $$;

-- A role may call the new functions if it may call the others.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant execute on function %s to %s', new.functions, a.grantee::regrole)
          from (values ('saga_find(uuid)', 'saga_participation_lock, saga_begin, outbox_claim, outbox_claim_new, outbox_unrouted_keep'),
                       ('store_version()', 'store_last_migration')) new (model, functions)
               join pg_proc p on p.oid = new.model::regprocedure, aclexplode(p.proacl) a
         where a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
