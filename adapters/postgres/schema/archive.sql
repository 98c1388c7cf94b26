-- The archive of sent messages, for the audit and the repair.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- Messages that have left the service. The key gives the order of a subject, also if a restore reuses outbox ids.
create table archive (
    created_at     timestamptz not null,
    -- Those of the outbox. A message that bypassed it has the lane -1.
    lane           smallint not null,
    id             bigint not null,
    -- The broker had the message by then.
    sent_at        timestamptz not null default clock_timestamp(),
    -- False if nobody has promised its delivery: a request, a failed publish, or a given-up row that a person deleted.
    is_promised    boolean not null,
    subject        text,
    must_route     boolean not null,
    exchange       text not null,
    routing_key    text not null,
    message_id     text not null,
    source         text not null,
    type           text not null,
    time           timestamptz not null,
    media_type     text not null,
    correlation_id text not null,
    traceparent    text,
    tracestate     text,
    -- Null if it is not kept.
    body           bytea,
    headers        json,
    PRIMARY KEY (created_at, lane, id)
) with (
    autovacuum_vacuum_scale_factor = 0.05
);

-- Tells whether the service knows a message that a subscriber has handled.
CREATE INDEX archive_message ON archive (message_id);

-- The instances that have the setting.
create table archive_instance (
    -- Its name in outbox_relay.
    instance text not null,
    -- By queue: neither the broker nor this instance holds a message from before this time.
    passed   jsonb not null,
    seen_at  timestamptz not null default now(),
    PRIMARY KEY (instance)
);

-- The messages that a queue has got, and that their publisher has lost.
create table archive_loss (
    queue         text not null,
    source        text not null,
    -- The count of the last audit, without the settled ones.
    messages      bigint not null default 0,
    -- A person has settled those that came before this time.
    settled_until timestamptz not null default '-infinity'::timestamptz,
    PRIMARY KEY (queue, source)
);

-- The types that go to programs which no audit sees, as a person has said.
create table archive_outside (
    type text not null,
    PRIMARY KEY (type)
);

-- The brokers and the databases on which instances with an archive have run.
create table archive_place (
    -- broker or database. A restore always gives a database another name here, and so does a restart.
    kind    text not null,
    -- Two brokers with different names differ. Equal names prove nothing without an equal address.
    name    text not null,
    address text not null,
    since   timestamptz not null default now(),
    seen_at timestamptz not null default now(),
    PRIMARY KEY (kind, name, address)
);

-- The queues of these instances, for the audit and the repair.
create table archive_queue (
    queue            text not null,
    -- INBOX: it detects duplicates. RECEIPTS: a saga notes its messages in the inbox. NONE: the inbox proves nothing.
    evidence         text not null,
    ordering         text not null,
    takes_lists      boolean not null,
    -- The earliest time in archive_instance, and when it last rose.
    passed           timestamptz not null default '-infinity'::timestamptz,
    moved_at         timestamptz not null default now(),
    -- Before this time, the evidence was NONE.
    proves_since     timestamptz not null default '-infinity'::timestamptz,
    -- A repair holds the timers of the queue's saga, so that no timeout overtakes a repaired reply.
    holds_saga       text,
    holds_saga_until timestamptz,
    -- The counts of the last audit, by publisher.
    missing          jsonb not null default '{}'::jsonb,
    bound_since      timestamptz,
    PRIMARY KEY (queue)
);

-- The switch. It is in the database, so the messages of all instances and releases are archived.
create table archive_state (
    singleton      boolean not null default true,
    retention      interval not null,
    without_bodies text[] not null,
    sources        text[] not null,
    -- The archive has each message that left in these times. They end by themselves unless an instance renews them.
    archived       tstzmultirange not null,
    -- In these times, all running instances had stable ids.
    stable         tstzmultirange not null,
    PRIMARY KEY (singleton),
    CHECK (singleton)
);

-- Ends the time of stable ids when an instance without the setting starts, also one of an earlier release.
create function archive_check_instance()
    returns trigger
    language plpgsql
    set search_path = tidings
as $$
begin
    update archive_state set stable = stable - multirange(tstzrange(now(), null))
     where upper_inf(stable) and not exists (select from archive_instance where instance = new.owner);
    return null;
end $$;

-- Copies deleted rows of the outbox, whoever deletes them.
create function archive_copy()
    returns trigger
    language plpgsql
    set search_path = tidings set jit = off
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

-- A queue that continues the work of a removed binding must have got what that one should have got.
create function archive_inherit()
    returns trigger
    language plpgsql
    set search_path = tidings
as $$
begin
    update service_binding b set expected = b.expected + old.expected
     where (b.type, b.exchange, b.routing_key) = (old.type, old.exchange, old.routing_key) and not b.is_leaving
       and exists (select from service_link l
                    where (l.queue, l.former) in ((b.queue, old.queue), (old.queue, b.queue))
                      and l.type in (old.type, 'part of ' || old.type));
    return null;
end $$;

-- Follows archive_report, and stores where the instance runs. The broker is null while it is unknown.
create function archive_locate(broker text, broker_address text, queues jsonb)
    returns void
    language plpgsql
    set search_path = tidings set jit = off set lock_timeout = 5s
as $$
begin
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    delete from archive_place where seen_at < now() - interval '400 days';
    insert into archive_place as p (kind, name, address)
    select 'database', concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, 'archive_place'::regclass::oid), ''
      from pg_database where datname = current_database()
    union all
    select 'broker', broker, broker_address where broker is not null
        on conflict (kind, name, address) do update set seen_at = now();
    update archive_queue a
       set bound_since = case when not q.binds then 'infinity' when a.bound_since is null then '-infinity' else now() end
      from jsonb_to_recordset(queues) q (queue text, binds boolean)
     where a.queue = q.queue and q.binds is not null
       and (a.bound_since is null or q.binds = (a.bound_since = 'infinity'));
end $$;

-- Keeps the archive on, and stores the state of an instance's queues. Returns whether all instances have stable ids.
create function archive_report(me text, my_source text, keep interval, bodiless text[], queues jsonb)
    returns boolean
    language plpgsql
    set search_path = tidings set jit = off set lock_timeout = 5s
as $$
declare
    -- Whole hours, so that the row which each deletion reads seldom changes.
    kept constant tstzmultirange :=
        multirange(tstzrange(date_trunc('hour', now() - keep, 'UTC'), date_trunc('hour', now() + keep, 'UTC')));
    from_now constant tstzmultirange := multirange(tstzrange(now(), null));
    is_stable boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    delete from archive_instance where seen_at < now() - interval '1 day';
    insert into archive_instance (instance, passed)
    select me, coalesce(jsonb_object_agg(q.queue, coalesce(now() - q.behind_ms * interval '1 ms', '-infinity')), '{}')
      from jsonb_to_recordset(queues) q (queue text, behind_ms bigint)
        on conflict (instance) do update set passed = excluded.passed, seen_at = now();

    is_stable := not exists (select from outbox_relay r
                              where r.expires_at > now() and r.owner not in (select instance from archive_instance));
    insert into archive_state as s
    select true, keep, bodiless, case when my_source = any(o.sources) then o.sources else o.sources || my_source end,
           (coalesce(o.archived, '{}') + from_now) * kept,
           case when is_stable then coalesce(o.stable, '{}') + from_now else coalesce(o.stable, '{}') - from_now end
      from (select) one left join archive_state o on true
        on conflict (singleton) do update
       set retention = excluded.retention, without_bodies = excluded.without_bodies, sources = excluded.sources,
           archived = excluded.archived, stable = excluded.stable
     where s is distinct from excluded;

    insert into archive_queue as a (queue, evidence, ordering, takes_lists)
    select queue, evidence, ordering, takes_lists from jsonb_populate_recordset(null::archive_queue, queues)
        on conflict (queue) do update
       set evidence = excluded.evidence, ordering = excluded.ordering, takes_lists = excluded.takes_lists,
           -- An instance with the earlier code may run until its next report is due.
           proves_since = case when a.evidence = 'NONE' then now() + interval '10 seconds' else a.proves_since end
     where (a.evidence, a.ordering, a.takes_lists) <> (excluded.evidence, excluded.ordering, excluded.takes_lists);

    update service_binding b
       set expected = case when q.evidence = 'NONE' then '{}' else b.expected + from_now end
      from jsonb_to_recordset(queues) q (queue text, evidence text, is_bound boolean), service_declaration d
     where b.queue = q.queue and q.is_bound and upper_inf(b.expected) = (q.evidence = 'NONE')
       and d.instance = me and concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key) = any(d.bindings);

    -- A consumer that does not report may hold any message.
    update archive_queue a set passed = i.passed, moved_at = now()
      from jsonb_to_recordset(queues) q (queue text, consumers int),
           lateral (select min((i.passed ->> q.queue)::timestamptz) as passed, count(i.passed -> q.queue) as instances
                      from archive_instance i where i.seen_at > now() - interval '30 seconds') i
     where a.queue = q.queue and is_stable and i.passed > a.passed and q.consumers <= i.instances;
    return is_stable;
end $$;

-- Ends the holds of finished repairs, and deletes some old messages. Turns the archive off if no instance has had the
-- setting for ten minutes. Returns the number of deleted messages; null if there is no archive.
create function archive_upkeep()
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off set lock_timeout = 5s
as $$
declare
    cutoff constant timestamptz := (select date_trunc('hour', now() - retention, 'UTC') from archive_state);
    deleted int;
    dead record;
begin
    if cutoff is null then
        return null;
    end if;
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    delete from archive
     where ctid = any(array(select ctid from archive where created_at < cutoff and sent_at < cutoff
                             order by created_at limit 1000 for update skip locked));
    get diagnostics deleted = row_count;

    -- On a queue without order, repaired messages take turns, but wait for no dead letter.
    for dead in
        select u.id, u.queue, u.subject
          from archive_queue a join unhandled u on u.queue = a.queue and u.blocks and u.state = 'DEAD'
         where a.ordering <> 'BLOCK' and u.publisher = ''
           and exists (select from unhandled n
                        where n.queue = u.queue and n.subject = u.subject and n.state = 'BEHIND' and n.reason = 'repaired')
         limit 500
    loop
        if try_lock_subject(dead.queue, dead.subject) then
            update unhandled set blocks = false where id = dead.id and state = 'DEAD';
            perform unhandled_next(dead.queue, dead.subject, 0);
        end if;
    end loop;

    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    -- The last seconds are for the answers to repeated commands.
    update archive_queue a set holds_saga_until = now() + interval '10 seconds'
     where a.holds_saga_until = 'infinity'
       and not exists (select from unhandled u where u.queue = a.queue and u.state = 'RETRY' and u.reason = 'repaired');
    delete from archive_queue where queue not in (select queue from service_queue) and moved_at < now() - interval '1 minute';

    if not exists (select from archive_instance where seen_at > now() - interval '10 minutes') then
        update archive_state set archived = archived * multirange(tstzrange(cutoff, now()));
        update service_binding set expected = expected * multirange(tstzrange(null, now())) where upper_inf(expected);
        -- Their progress would keep the inbox from forgetting.
        delete from inbox_consumer where consumer in (select queue from archive_queue where evidence = 'RECEIPTS');
        delete from archive_queue;
        delete from archive_state where not exists (select from archive);
    end if;
    return deleted;
end $$;
