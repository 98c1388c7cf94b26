-- The queues, types and sagas that services declare, their instances and their trends.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

create table announcement (
    application text not null,
    queue       text not null,
    type        text not null,
    version     text not null,
    contract    text not null,
    since       timestamptz not null,
    PRIMARY KEY (application, queue, type)
);

-- The messages that a queue gets. The type is empty for a pattern; exchange and routing key are empty for a reply.
create table service_binding (
    source       text not null,
    queue        text not null,
    type         text not null,
    exchange     text not null,
    routing_key  text not null,
    seen_at      timestamptz not null default clock_timestamp(),
    origins      text[],
    renamed_from text,
    is_leaving   boolean not null default false,
    is_copied    boolean not null default false,
    recorded_at  timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, queue, type, exchange, routing_key)
);

CREATE TRIGGER queue_unbound AFTER DELETE ON service_binding FOR EACH ROW EXECUTE FUNCTION queue_unbound();

-- Notes on this service's queues: their added exchanges (ADR 41), and on Kafka their bindings and positions (ADR 42).
create table service_broker_note (
    key   text not null,
    value text not null,
    PRIMARY KEY (key)
);

-- What a running instance declares. It renews the row every ten seconds, and deletes it when it stops.
create table service_declaration (
    -- Its name in outbox_relay.
    instance  text not null,
    source    text not null,
    transport text not null,
    queues    text[] not null,
    -- The queues that it does not read yet.
    held      text[] not null,
    -- Queue, type, exchange and routing key, with spaces between them.
    bindings  text[] not null,
    -- True for the one instance that moves work between queues.
    is_moving boolean not null,
    seen_at   timestamptz not null default now(),
    PRIMARY KEY (instance)
);

-- A removed binding whose messages a person has given up. The broker may still deliver some.
create table service_dropped (
    queue       text not null,
    type        text not null,
    exchange    text not null,
    routing_key text not null,
    why         text not null,
    dropped_at  timestamptz not null default now(),
    PRIMARY KEY (queue, type, exchange, routing_key)
);

-- One row for each instance. It stays for a day after the last report, so that a repeated report is recognised.
create table service_instance (
    -- Its name in outbox_relay.
    name                text not null,
    source              text not null,
    host                text,
    tidings_version     text,
    application_version text,
    queues              text[] not null,
    -- The number of its last report.
    report              bigint not null,
    is_stopped          boolean not null,
    started_at          timestamptz not null default now(),
    seen_at             timestamptz not null default now(),
    PRIMARY KEY (name)
);

-- Two queues of which one has continued the other's work for a type. They share their entries in the inbox.
create table service_link (
    queue    text not null,
    former   text not null,
    type     text not null,
    moved_at timestamptz not null default now(),
    PRIMARY KEY (queue, former, type)
);

-- The application that may use this schema. If several have used it before this table, they all may.
create table service_owner (
    names     text[] not null,
    singleton boolean not null default true,
    PRIMARY KEY (singleton),
    CHECK (singleton)
);

create table service_publication (
    source      text not null,
    type        text not null,
    -- event, command or reply. A reply has neither exchange nor routing key.
    kind        text not null,
    exchange    text not null,
    routing_key text not null,
    -- Whether an instance has published the type. Otherwise the service only declares it.
    is_observed boolean not null,
    seen_at     timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, type)
);

create table service_queue (
    source     text not null,
    queue      text not null,
    -- The saga whose start events or replies the queue holds.
    saga       text,
    -- False for a broadcast: each instance has a temporary queue, whose name begins with this one.
    is_lasting boolean not null,
    seen_at    timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, queue)
);

-- One row. A decision counts only if the revision is still the one that it has read.
create table service_revision (
    singleton  boolean not null default true,
    revision   bigint not null default 0,
    -- That of the last instance.
    transport  text,
    created_at timestamptz not null default now(),
    PRIMARY KEY (singleton),
    CHECK (singleton)
);

create table service_saga_step (
    saga           text not null,
    version        integer not null,
    -- The order of the definition, from 0.
    position       integer not null,
    step           text not null,
    -- The length of the longest chain of steps before this one. Steps of one stage can run at the same time.
    stage          integer not null,
    -- The types of the commands. A local step has neither.
    command        text,
    compensation   text,
    is_conditional boolean not null,
    seen_at        timestamptz not null default clock_timestamp(),
    PRIMARY KEY (saga, version, "position")
);

-- The sums of all instances for one queue in one bucket of time. Without a row, the figures are unknown.
create table service_trend (
    -- The length of the bucket: 1, 30 or 180.
    minutes    integer not null,
    since      timestamptz not null,
    -- Empty for all queues together.
    queue      text not null,
    handled    bigint not null,
    -- Failed attempts.
    failed     bigint not null,
    -- New dead letters.
    parked     bigint not null,
    -- The greatest age of a waiting message; null if it is unknown.
    oldest_ms  bigint,
    -- True if an instance ran that does not report, such as one of an earlier release.
    is_partial boolean not null,
    PRIMARY KEY (minutes, since, queue)
) with (
    fillfactor = 70
);

-- Returns the bindings of lasting queues. A running instance reads those that are used. A binding is wanted if a running
-- instance declares it, or if none of its service runs and the last one declared it. The others are left over.
-- A binding that is not recent fell out of use under an earlier release, and a person may have removed it.
create function service_bindings()
    returns TABLE(source text, queue text, type text, exchange text, routing_key text, saga text, origins text[],
        renamed_from text, is_leaving boolean, is_copied boolean, is_used boolean, is_wanted boolean,
        is_recent boolean)
    language sql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
    with running as materialized (select * from service_running()),
    declared as materialized (
        select k.binding, bool_or(split_part(k.binding, ' ', 1) <> all(r.held)) as is_used
          from running r, unnest(r.bindings) k (binding) group by 1),
    latest as materialized (select q.source, max(q.seen_at) as seen_at from service_queue q group by 1)
    select b.source, b.queue, b.type, b.exchange, b.routing_key, q.saga, b.origins, b.renamed_from, b.is_leaving, b.is_copied,
           d.is_used is true,
           d.binding is not null or (b.seen_at > l.seen_at - interval '2 minutes'
               and not exists (select from running r where r.source = b.source or b.queue = any(r.queues))),
           b.origins is not null
               or b.seen_at > coalesce((select created_at from service_revision), now()) - interval '10 minutes'
      from service_binding b join service_queue q using (source, queue) join latest l using (source)
           left join declared d on d.binding = concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key)
     where q.is_lasting
$$;

-- Writes the decision of an instance: its declaration, the bindings that it has "recorded", new "links", and the bindings
-- that are "leaving", "copied" or have "left". Returns false if the record has changed since it was read.
create function service_decide(read_revision bigint, decision jsonb)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
as $$
declare
    own constant service_declaration := jsonb_populate_record(null::service_declaration, decision);
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    insert into service_revision as r (revision, transport) values (read_revision + 1, own.transport)
        on conflict (singleton) do update set revision = excluded.revision, transport = excluded.transport
     where r.revision = read_revision;
    if not found then
        return false;
    end if;
    update service_declaration set is_moving = false where is_moving and own.is_moving;
    insert into service_declaration values (own.instance, own.source, own.transport, own.queues, own.held, own.bindings, own.is_moving)
        on conflict (instance) do update set held = excluded.held, is_moving = excluded.is_moving, seen_at = now();

    insert into service_queue (source, queue, saga, is_lasting)
    select distinct own.source, queue, saga, true from jsonb_populate_recordset(null::service_queue, decision -> 'recorded')
        on conflict (source, queue) do update set is_lasting = true;
    insert into service_binding as b (source, queue, type, exchange, routing_key, origins, renamed_from)
    select own.source, queue, type, exchange, routing_key, origins, renamed_from
      from jsonb_populate_recordset(null::service_binding, decision -> 'recorded')
        on conflict (source, queue, type, exchange, routing_key) do update
       set origins = excluded.origins, renamed_from = excluded.renamed_from, seen_at = excluded.seen_at;
    insert into service_link (queue, former, type)
    select queue, former, type from jsonb_populate_recordset(null::service_link, decision -> 'links')
        on conflict (queue, former, type) do update set moved_at = now();
    update service_binding set is_leaving = true
     where jsonb_exists(decision -> 'leaving', concat_ws(' ', queue, type, exchange, routing_key));
    update service_binding set is_copied = true
     where jsonb_exists(decision -> 'copied', concat_ws(' ', queue, type, exchange, routing_key));
    delete from service_binding where jsonb_exists(decision -> 'left', concat_ws(' ', queue, type, exchange, routing_key));
    -- Its progress would keep the inbox from forgetting.
    delete from inbox_consumer c
     where c.consumer in (select split_part(jsonb_array_elements_text(decision -> 'left'), ' ', 1))
       and not exists (select from service_binding b where b.queue = c.consumer);

    delete from service_dropped
     where dropped_at < now() - interval '30 days' or concat_ws(' ', queue, type, exchange, routing_key) = any(own.bindings);
    delete from service_declaration where seen_at < now() - interval '1 day';
    -- A link lasts while a copy from before the move may come, and while both queues have the type.
    delete from service_link l
     where l.moved_at < least(now() - interval '30 days', (select forgotten_before from inbox_horizon))
       and (select count(distinct b.queue) from service_binding b where b.type = l.type and b.queue in (l.queue, l.former)) < 2;
    return true;
end $$;

-- Gives stored messages to another queue. They keep their ids, and so their order. A message that is there already is
-- deleted.
create function service_hand_over(ids bigint[], heir text)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
as $$
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    delete from unhandled u
     where u.id = any(ids) and u.queue <> heir
       and exists (select from unhandled o where o.queue = heir and o.source = u.source and o.message_id = u.message_id);
    update unhandled u set state = 'RETRY', due_at = clock_timestamp(), attempts = 0, ended = 0, awaits_version_since = null
     where u.id = any(ids) and u.state in ('RETRY', 'DEAD') and u.reason = 'unknown-type';
    update unhandled u
       set queue = heir, claim = u.claim + 1,
           due_at = case when u.state = 'RETRY' then greatest(u.due_at, clock_timestamp()) end
     where u.id = any(ids) and u.queue <> heir;
    update unhandled u set leads = false
     where u.queue = heir and u.subject = any(array(select m.subject from unhandled m where m.id = any(ids)))
       and u.blocks and u.state <> 'DISCARDED' and u.leads;
end $$;

-- Renews the declaration of an instance, and returns the record. "stored" has the types of a sample of the waiting
-- messages, for the queues that a change concerns.
create function service_past(of_instance text)
    returns jsonb
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
as $$
begin
    perform set_config('synchronous_commit', 'off', true), set_config('idle_in_transaction_session_timeout', '4s', true);
    update service_declaration set seen_at = now() where instance = of_instance;
    return (
        with bindings as materialized (select * from service_bindings()),
        changed as (select queue from bindings where not is_used
                    union select unnest(array[queue, former]) from service_link
                    union select queue from service_dropped),
        stored as (
            select distinct c.queue, u.type
              from changed c,
                   lateral ((select type from unhandled where queue = c.queue and state = 'RETRY' limit 1000)
                            union all
                            (select type from unhandled
                              where queue = c.queue and state = 'DEAD' and awaits_version_since is not null limit 1000)
                            union all
                            (select type from (select type, state from unhandled where queue = c.queue
                                                order by source, message_id limit 1000) f where state <> 'DISCARDED')) u)
        select jsonb_build_object(
            'revision', (select revision from service_revision),
            'transport', (select transport from service_revision),
            'bindings', (select jsonb_agg(b order by queue, type, exchange, routing_key) from bindings b),
            'instances', (select jsonb_agg(to_jsonb(r) - 'bindings') from service_running() r),
            'links', (select jsonb_agg(l) from service_link l),
            'stored', (select jsonb_agg(s) from stored s),
            'queues', (select jsonb_agg(queue) from service_queue where is_lasting),
            'paused', (select jsonb_agg(queue) from subscription_pause),
            'dropped', (select jsonb_agg(queue) from service_dropped)));
end $$;

-- Adds the measurements of an instance, unless it has sent this report before. Each measurement has ago_ms, and under
-- "queues" the figures by queue. The figures of the instance's other queues are zero.
create function service_report(of_instance jsonb, measurements jsonb)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set lock_timeout = 5s
as $$
declare
    own constant service_instance := jsonb_populate_record(null::service_instance, of_instance);
    has_silent boolean;
begin
    -- Writers take turns, so they cannot deadlock. An instance that freezes before its commit loses its turn.
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings trends'), hashtext(current_schema()));
    insert into service_instance as i (name, source, host, tidings_version, application_version, queues, report, is_stopped)
    values (own.name, own.source, own.host, own.tidings_version, own.application_version, own.queues, own.report,
            own.is_stopped)
        on conflict (name) do update set report = excluded.report, is_stopped = excluded.is_stopped, seen_at = now()
     where i.report < excluded.report;
    if not found then
        return;
    end if;
    has_silent := exists (select from outbox_relay r
                           where r.expires_at > now() and not exists (select from service_instance i where i.name = r.owner));

    with stored as materialized (
        -- Reads a bounded number of retries and blocked messages, so the age of a larger backlog is a minimum.
        select q.queue,
               (select min(least(nullif(u.time, 'epoch'), u.came_at))
                  from ((select time, came_at from unhandled where state = 'RETRY' and queue = q.queue limit 200)
                        union all
                        (select time, came_at from unhandled where state = 'BEHIND' and queue = q.queue limit 200)) u) as since
          from unnest(own.queues) q (queue)),
    taken as materialized (
        select now() - m.ago_ms * interval '1 millisecond' as at, m.queues
          from jsonb_to_recordset(measurements) m (ago_ms bigint, queues jsonb)),
    of_queues as (
        select t.at, s.queue, c.handled, c.failed, c.parked,
               greatest(c.oldest_ms, case when s.since < t.at then extract(epoch from t.at - s.since) * 1000 end) as oldest_ms
          from taken t, stored s,
               jsonb_to_record(coalesce(t.queues -> s.queue, '{"handled": 0, "failed": 0, "parked": 0, "oldest_ms": 0}'))
                   c (handled bigint, failed bigint, parked bigint, oldest_ms bigint)),
    counted as (
        select * from of_queues
        union all
        -- The zero of one queue must not hide that the age of another is unknown.
        select at, '', sum(handled), sum(failed), sum(parked),
               case when max(oldest_ms) > 0 or every(oldest_ms is not null) then max(oldest_ms) end
          from of_queues group by at
        union all
        select at, '', 0, 0, 0, 0 from taken where cardinality(own.queues) = 0)
    insert into service_trend as t
    select b.minutes, date_bin(b.minutes * interval '1 minute', c.at, 'epoch'), c.queue,
           sum(c.handled), sum(c.failed), sum(c.parked),
           case when max(c.oldest_ms) > 0 or every(c.oldest_ms is not null) then max(c.oldest_ms) end, has_silent
      from counted c, (values (1), (30), (180)) b (minutes)
     group by 1, 2, 3
        on conflict (minutes, since, queue) do update
       set handled = t.handled + excluded.handled, failed = t.failed + excluded.failed,
           parked = t.parked + excluded.parked, -- The zero of an idle instance must not hide that another knows no age.
           oldest_ms = coalesce(nullif(greatest(t.oldest_ms, excluded.oldest_ms), 0), t.oldest_ms + excluded.oldest_ms),
           is_partial = t.is_partial or excluded.is_partial
     where excluded.handled + excluded.failed + excluded.parked > 0 or excluded.is_partial > t.is_partial
        or excluded.oldest_ms > coalesce(t.oldest_ms, 0) or (t.oldest_ms = 0 and excluded.oldest_ms is null);

    -- Each period is compared with the one before it.
    delete from service_trend where minutes = 1 and since < now() - interval '2 hours';
    delete from service_trend where minutes = 30 and since < now() - interval '48 hours';
    delete from service_trend where minutes = 180 and since < now() - interval '336 hours';
    delete from service_instance where seen_at < now() - interval '1 day';
end $$;

-- Returns the running instances.
create function service_running()
    returns TABLE(instance text, source text, transport text, queues text[], held text[], bindings text[],
        is_moving boolean, seen_at timestamptz)
    language sql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
    select d.instance, d.source, d.transport, d.queues, d.held, d.bindings, d.is_moving, d.seen_at
      from service_declaration d
     where d.seen_at > now() - interval '25 seconds'
        or exists (select from outbox_relay r where r.owner = d.instance and r.expires_at > now())
$$;

-- Returns the stored messages that came by a binding, unless another binding of the queue has a handler for them.
-- The bindings that are going with it do not count.
create function service_strays(of_queue text, of_type text, of_exchange text, of_key text,
        going text[] DEFAULT '{}'::text[])
    returns SETOF bigint
    language sql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
    select u.id from unhandled u
     where u.queue = of_queue and u.state <> 'DISCARDED'
       and (u.type = of_type
            or (u.exchange = of_exchange and u.reason = 'unknown-type' and (of_type = '' or u.routing_key = of_key)))
       and not exists (select from service_binding b
                        where b.queue = of_queue and (b.type, b.exchange, b.routing_key) <> (of_type, of_exchange, of_key)
                          and concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key) <> all(going)
                          and (b.type = u.type
                               or (b.type = '' and b.exchange = u.exchange and u.reason is distinct from 'unknown-type')))
$$;

-- Discards up to 200 messages of dropped bindings, and returns their number.
create function service_sweep()
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
as $$
declare
    stray record;
    swept int := 0;
begin
    for stray in
        select u.id, u.queue, u.subject, s.why
          from (select id, d.why from service_dropped d, service_strays(d.queue, d.type, d.exchange, d.routing_key) id
                 where not exists (select from service_binding b where b.queue = d.queue and b.type = d.type
                                      and b.exchange = d.exchange and b.routing_key = d.routing_key)
                 limit 200) s
               join unhandled u using (id)
         order by u.queue, u.subject, u.id
    loop
        perform lock_subject(stray.queue, stray.subject);
        update unhandled u
           set state = 'DEAD', due_at = null, claim = u.claim + 1, reason = coalesce(u.reason, 'unknown-type'),
               detail = coalesce(u.detail, 'its handler was removed'),
               first_failure = coalesce(u.first_failure, now()), last_failure = coalesce(u.last_failure, now())
         where u.id = stray.id and u.state <> 'DISCARDED';
        swept := swept + unhandled_discard(stray.id, stray.why)::int;
    end loop;
    return swept;
end $$;

-- Deletes the record of a binding that the broker no longer has. With a reason, service_sweep then discards its messages.
-- Returns false if an instance has declared it meanwhile; the caller must bind it again.
create function service_unbind(of_queue text, of_type text, of_exchange text, of_key text, why_discarded text)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
as $$
begin
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    if exists (select from service_running() r where concat_ws(' ', of_queue, of_type, of_exchange, of_key) = any(r.bindings)) then
        return false;
    end if;
    update service_revision set revision = revision + 1 where singleton;
    delete from service_binding where (queue, type, exchange, routing_key) = (of_queue, of_type, of_exchange, of_key);
    if why_discarded is not null then
        insert into service_dropped values (of_queue, of_type, of_exchange, of_key, why_discarded) on conflict do nothing;
    end if;
    return true;
end $$;
