lock table service_binding, outbox, outbox_relay;

-- Before this time, the queue did not have the binding.
alter table service_binding add column recorded_at timestamptz not null default '-infinity';
alter table service_binding alter column recorded_at set default clock_timestamp();
-- The queue must have got the messages of these times. Only instances with an archive, and repairs, add to them.
alter table service_binding add column expected tstzmultirange not null default '{}';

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
    content_type   text not null,
    correlation_id text not null,
    traceparent    text,
    tracestate     text,
    -- Null if it is not kept.
    body           bytea,
    primary key (created_at, lane, id)
) with (autovacuum_vacuum_scale_factor = 0.05);

-- Tells whether the service knows a message that a subscriber has handled.
create index archive_message on archive (message_id);

-- The switch. It is in the database, so the messages of all instances and releases are archived.
create table archive_state (
    singleton      boolean primary key default true check (singleton),
    retention      interval not null,
    without_bodies text[] not null,
    sources        text[] not null,
    -- The archive has each message that left in these times. They end by themselves unless an instance renews them.
    archived       tstzmultirange not null,
    -- In these times, all running instances had stable ids.
    stable         tstzmultirange not null
);

-- The instances that have the setting.
create table archive_instance (
    -- Its name in outbox_relay.
    instance text primary key,
    -- By queue: neither the broker nor this instance holds a message from before this time.
    passed   jsonb not null,
    seen_at  timestamptz not null default now()
);

-- The queues of these instances, for the audit and the repair.
create table archive_queue (
    queue            text primary key,
    -- INBOX: it detects duplicates. RECEIPTS: a saga notes its messages in the inbox. NONE: the inbox proves nothing.
    evidence         text not null,
    ordering         text not null,
    takes_lists      boolean not null,
    -- The earliest time in archive_instance, and when it last rose.
    passed           timestamptz not null default '-infinity',
    moved_at         timestamptz not null default now(),
    -- Before this time, the evidence was NONE.
    proves_since     timestamptz not null default '-infinity',
    -- A repair holds the timers of the queue's saga, so that no timeout overtakes a repaired reply.
    holds_saga       text,
    holds_saga_until timestamptz,
    -- The counts of the last audit, by publisher.
    missing          jsonb not null default '{}'
);

-- Copies deleted rows of the outbox, whoever deletes them.
create function archive_copy() returns trigger language plpgsql set search_path from current set jit = off as $$
declare
    bodiless constant text[] := (select without_bodies from archive_state where archived @> clock_timestamp());
begin
    if bodiless is not null then
        insert into archive
        select created_at, lane, id, clock_timestamp(), given_up_at is null, subject, must_route, exchange, routing_key,
               message_id, source, type, time, content_type, correlation_id, traceparent, tracestate,
               case when given_up_at is null and type <> all(bodiless) then body end
          from deleted_rows
            on conflict do nothing;
    end if;
    return null;
end $$;

create trigger archive_copy after delete on outbox referencing old table as deleted_rows
    for each statement execute function archive_copy();

-- Ends the time of stable ids when an instance without the setting starts, also one of an earlier release.
create function archive_check_instance() returns trigger language plpgsql set search_path from current as $$
begin
    update archive_state set stable = stable - multirange(tstzrange(now(), null))
     where upper_inf(stable) and not exists (select from archive_instance where instance = new.owner);
    return null;
end $$;

create trigger archive_check_instance after insert on outbox_relay
    for each row execute function archive_check_instance();

-- Keeps the archive on, and stores the state of an instance's queues. Returns whether all instances have stable ids.
create function archive_report(me text, my_source text, keep interval, bodiless text[], queues jsonb) returns boolean
    language plpgsql set search_path from current set jit = off set lock_timeout = '5s' as $$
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
create function archive_upkeep() returns int
    language plpgsql set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off
    set lock_timeout = '5s' as $$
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
         where a.ordering <> 'BLOCK'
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

-- Stores a new saga, with a first line in its log if there is a cause. Returns false if this name and key exist
-- already. Two copies of a start event may also conflict on a stable id.
create or replace function saga_begin(new_id uuid, new_name text, new_version int, new_key text, new_status text,
        new_reason text, new_state jsonb, new_progress jsonb, new_due timestamptz, new_correlation text, cause text,
        cause_id text, steps text) returns boolean
    language plpgsql set search_path from current as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id)
    values (new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation)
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

-- Returns the sagas of these versions that are due first, unless a repair holds their timers. Rows that are due before
-- from_due are skipped, as in scheduled_move.
create or replace function saga_next(names text[], versions int[], from_due timestamptz, row_limit int)
    returns table (id uuid, due_at timestamptz)
    language plpgsql stable set search_path from current set enable_seqscan = off set enable_bitmapscan = off
    set enable_mergejoin = off set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
    set enable_sort = off as $$
#variable_conflict use_column
declare
    held constant text[] := array(select holds_saga from archive_queue where holds_saga_until > now());
begin
    return query
    select first.id, first.due_at
      from unnest(names, versions) d(name, version)
     cross join lateral (select each.id, each.due_at from saga each
                          where each.name = d.name and each.version = d.version and each.due_at >= from_due
                          order by each.due_at limit row_limit) first
     where d.name <> all(held)
     order by first.due_at limit row_limit;
end $$;

-- Each role gets the rights that it has on the outbox, and may call these functions if it may call the others.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on archive, archive_state, archive_instance, archive_queue to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'outbox'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function archive_copy, archive_check_instance, archive_report, archive_upkeep to %s',
                      a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 29';
