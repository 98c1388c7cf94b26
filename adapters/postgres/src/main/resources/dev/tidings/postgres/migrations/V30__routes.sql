-- Whether the events of this service reach a queue. Beyond a hundred routes of a type, the key '#' stands for the others.
create table outbox_route (
    type         text not null,
    exchange     text not null,
    routing_key  text not null,
    -- Null if no queue is known to have taken such an event.
    reached_at   timestamptz,
    -- Whether a queue took the last one.
    is_reached   boolean not null,
    -- The events that no queue has taken, and the time of the last one.
    missed       bigint not null default 0,
    missed_at    timestamptz,
    -- Of these, the rows in outbox_unrouted, and those that found no room there or have expired.
    kept         bigint not null default 0,
    kept_bytes   bigint not null default 0,
    lost         bigint not null default 0,
    -- A person has said that the type needs no subscriber. That ends when a queue takes an event of the route again,
    -- unless a queue was taking the type at that moment: a broadcast, or a subscriber of only some keys.
    is_dismissed boolean not null default false,
    stays_dismissed boolean not null default false,
    primary key (type, exchange, routing_key)
) with (fillfactor = 50);

-- Events that no queue has taken, although their route has reached one before. The columns are those of the outbox.
create table outbox_unrouted (
    id             bigint generated always as identity,
    kept_at        timestamptz not null default clock_timestamp(),
    -- The key of its row in outbox_route.
    route_key      text not null,
    lane           smallint not null,
    subject        text,
    exchange       text not null,
    routing_key    text not null,
    message_id     text not null,
    source         text not null,
    type           text not null,
    time           timestamptz not null,
    content_type   text not null,
    correlation_id text not null,
    traceparent    text,
    tracestate     text,
    body           bytea not null,
    -- The time comes first, because a sequence can be behind after a move of the database.
    primary key (type, kept_at, id),
    unique (message_id, source, exchange, routing_key)
);

-- The queues and exchanges that the broker has had for this service.
create table service_topology (
    -- queue, exchange or marker. A marker is an exchange that shows whether the broker has kept its data.
    kind       text not null,
    name       text not null,
    transport  text not null,
    seen_at    timestamptz not null,
    -- Set if the broker has lost it: when it was last seen before, and when it was back. A person clears them.
    -- A marker has only the second: the time at which an instance has missed it, until one declares it again.
    lost_since timestamptz,
    lost_until timestamptz,
    primary key (kind, name, transport)
);

-- Returns the key of the row in outbox_route that stands for a route.
create function outbox_route_key(of_type text, of_exchange text, of_key text)
    returns text
    language sql stable
    set search_path from current set jit = off
as $$
    select case when count(*) < 100 or bool_or(exchange = of_exchange and routing_key = of_key) then of_key else '#' end
      from outbox_route where type = of_type
$$;

-- Adds the news of an instance. Returns for each route whether its events must be kept if no queue takes them.
--
-- A new route counts as reached if its type has ten others, and nine in ten have reached a queue. Its keys then probably
-- contain an id, and the subscribers bind a pattern.
create function outbox_routes_report(news jsonb)
    returns setof boolean
    language plpgsql
    set search_path from current set jit = off set lock_timeout = '5s'
as $$
declare
    n record;
    route_key text;
    keeps boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    for n in select * from jsonb_to_recordset(news)
                 as (type text, exchange text, routing_key text, has_reached boolean, is_reached boolean, missed bigint)
    loop
        route_key := outbox_route_key(n.type, n.exchange, n.routing_key);
        insert into outbox_route (type, exchange, routing_key, reached_at, is_reached, is_dismissed, stays_dismissed)
        select n.type, n.exchange, route_key,
               case when count(*) >= 10 and count(reached_at) >= 0.9 * count(*) then max(reached_at) end,
               n.is_reached, bool_or(is_dismissed) is true, bool_or(stays_dismissed) is true
          from outbox_route where type = n.type
            on conflict do nothing;
        update outbox_route r
           set reached_at = case when not n.has_reached then r.reached_at
                                 when n.is_reached then now() else coalesce(r.reached_at, now()) end,
               is_reached = n.is_reached, missed = r.missed + n.missed,
               is_dismissed = r.is_dismissed and (r.stays_dismissed or not n.is_reached),
               missed_at = case when n.missed > 0 then now() else r.missed_at end
         where (r.type, r.exchange, r.routing_key) = (n.type, n.exchange, route_key)
        returning r.reached_at is not null and not r.is_dismissed into keeps;
        return next keeps;
    end loop;
end $$;

-- Keeps an event, unless its type has 100,000 kept events or 256 MiB of them. Then it only counts the event as lost.
create function outbox_unrouted_keep(of_lane smallint, of_subject text, of_exchange text, of_key text, reported_key text,
                                     of_id text, of_source text, of_type text, of_time timestamptz, of_content_type text,
                                     of_correlation_id text, of_traceparent text, of_tracestate text, of_body bytea)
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
                                     content_type, correlation_id, traceparent, tracestate, body)
        values (own_key, of_lane, of_subject, of_exchange, of_key, of_id, of_source, of_type, of_time,
                of_content_type, of_correlation_id, of_traceparent, of_tracestate, of_body)
            on conflict do nothing;
        update outbox_route set kept = kept + 1, kept_bytes = kept_bytes + octet_length(of_body)
         where found and (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    elsif not has_room then
        update outbox_route set lost = lost + 1 where (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    end if;
end $$;

-- Takes the oldest 200 events of a type that were kept before a time, and returns their number. Their fate is SENT (they
-- enter the outbox again), LOST or DISMISSED. As in the outbox, the transaction gets its own id before it draws ids for rows.
create function outbox_unrouted_take(of_type text, kept_before timestamptz, fate text)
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
                            content_type, correlation_id, traceparent, tracestate, body)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, false, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.content_type, g.correlation_id, g.traceparent, g.tracestate, g.body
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

-- Gives up some events that were kept for seven days, and returns their number. Forgets routes after 400 quiet days.
create function outbox_routes_upkeep()
    returns integer
    language sql
    set search_path from current set jit = off set lock_timeout = '5s'
as $$
    select pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    delete from outbox_route where kept + lost = 0 and greatest(reached_at, missed_at) < now() - interval '400 days';
    select coalesce(sum(outbox_unrouted_take(type, now() - interval '7 days', 'LOST')), 0)::int
      from (select distinct type from outbox_route where kept > 0) r
$$;

-- Each role gets the rights that it has on the outbox, and may call these functions if it may call the others.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on outbox_route, outbox_unrouted, service_topology to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'outbox'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant %s on sequence outbox_unrouted_id_seq to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('s', c.relowner))) a
         where c.oid = 'outbox_id_0'::regclass and a.privilege_type in ('USAGE', 'SELECT')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function outbox_route_key, outbox_routes_report, outbox_unrouted_keep,'
                      ' outbox_unrouted_take, outbox_routes_upkeep to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 30';
