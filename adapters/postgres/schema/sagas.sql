-- Sagas and their participants.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- One row for each saga. The transaction that advances a saga locks its row.
create table saga (
    -- Rises with the time of the start, as far as clocks agree. Lists are sorted by it.
    id             uuid not null,
    name           text not null,
    version        integer not null,
    -- The business key.
    key            text not null,
    status         text not null,
    reason         text,
    state          jsonb not null,
    -- The steps. The view saga_step shows them as rows.
    progress       jsonb not null,
    -- When Tidings advances the saga without a message.
    due_at         timestamptz,
    -- The pending request of a person or of another service.
    request        text,
    request_reason text,
    correlation_id text not null,
    revision       bigint not null default 0,
    -- Failures in a row when the saga was due, with the time and the reason of the last one.
    failures       integer not null default 0,
    failed_at      timestamptz,
    failure        text,
    begun_at       timestamptz not null default clock_timestamp(),
    changed_at     timestamptz not null default clock_timestamp(),
    context        text,
    tenant         text not null default ''::text,
    state_hash     bigint not null default 0,
    PRIMARY KEY (id),
    UNIQUE (name, key, tenant),
    CHECK ((request IS NULL) = (request_reason IS NULL)),
    CHECK (request = ANY (ARRAY['CANCEL'::text, 'RESUME'::text, 'SKIP'::text, 'RETRY'::text])),
    CHECK (status = ANY (ARRAY['RUNNING'::text, 'COMPENSATING'::text, 'COMPLETED'::text, 'COMPENSATED'::text,
        'CANCELLED'::text, 'STUCK'::text]))
) with (
    fillfactor = 80,
    autovacuum_vacuum_scale_factor = 0.01,
    autovacuum_vacuum_threshold = 5000,
    autovacuum_vacuum_cost_delay = 0
);

-- Lists sagas that did not go as planned. The others, which are most, cost nothing here.
CREATE INDEX saga_aside ON saga (status, id) WHERE status = ANY (ARRAY['COMPENSATING'::text, 'COMPENSATED'::text,
        'CANCELLED'::text, 'STUCK'::text]);

-- Finds due sagas of a definition.
CREATE INDEX saga_due ON saga (name, version, due_at) WHERE due_at IS NOT NULL;

CREATE INDEX saga_failing ON saga (name) WHERE failures >= 3;

-- These indexes find stuck and failing sagas. Health checks run all the time, so they must not read the table.
CREATE INDEX saga_stuck ON saga (name) WHERE status = 'STUCK'::text;

-- Finds sagas of a definition that have not ended.
CREATE INDEX saga_unended ON saga (name, version, id) WHERE status = ANY (ARRAY['RUNNING'::text, 'COMPENSATING'::text,
        'STUCK'::text]);

-- The events that sagas may wait for, as they were received. One row for each step and key that an event has.
create table saga_event (
    name        text not null,
    step        text not null,
    key         text not null,
    -- For each key, rises in the order of the commits.
    position    bigint not null generated always as identity,
    -- A hash of the event's source and id.
    identity    bytea not null,
    message_id  text not null,
    type        text not null,
    -- A wait that begins later does not see the event.
    expires_at  timestamptz not null,
    -- Later than expires_at while a wait still needs the event.
    delete_at   timestamptz not null,
    queue       text not null,
    exchange    text not null,
    routing_key text not null,
    properties  text not null,
    body        bytea not null,
    PRIMARY KEY (key, name, step, "position")
) with (
    autovacuum_vacuum_scale_factor = 0.01,
    autovacuum_vacuum_threshold = 5000
);

-- Finds expired events.
CREATE INDEX saga_event_expired ON saga_event (delete_at);

-- The answers that this participant has given for a step. A repeated command gets the same answer.
create table saga_participation (
    saga        text not null,
    step        text not null,
    begun       boolean not null default false,
    done_type   text,
    done        jsonb,
    undone_type text,
    undone      jsonb,
    round       integer not null default 0,
    PRIMARY KEY (saga, step)
);

-- The log of each saga.
create table saga_transition (
    -- Without a foreign key, because the function that adds this row has just written the saga.
    saga        uuid not null,
    revision    bigint not null,
    at          timestamptz not null default clock_timestamp(),
    cause       text not null,
    cause_id    text,
    from_status text,
    to_status   text not null,
    steps       text not null,
    -- The members of the state that have changed, with their new values.
    changed     jsonb,
    PRIMARY KEY (saga, revision)
);

-- One row for each wait of a saga. It stays after the wait, so that the saga's log can show late events. Only a
-- transaction that has locked the saga changes it.
create table saga_wait (
    saga    uuid not null,
    step    text not null,
    -- The name of the saga.
    name    text not null,
    -- Null if the step waits only for a time, and after ten late events.
    key     text,
    -- The types of the events that end the wait.
    types   text[] not null,
    since   timestamptz not null default clock_timestamp(),
    -- Null for a wait without a limit.
    until   timestamptz,
    is_open boolean not null default true,
    -- The identity of the event that has ended the wait.
    counted bytea,
    -- The last position in saga_event that the closed wait has seen, and the number of its late events.
    seen    bigint not null default 0,
    late    integer not null default 0,
    PRIMARY KEY (saga, step)
) with (
    autovacuum_vacuum_scale_factor = 0.01,
    autovacuum_vacuum_threshold = 5000
);

-- Finds the sagas of an event.
CREATE INDEX saga_wait_key ON saga_wait (key, name, step, saga) WHERE key IS NOT NULL;

-- Finds overdue waits.
CREATE INDEX saga_wait_until ON saga_wait (until) WHERE is_open AND until IS NOT NULL;

-- The waiting steps of each version of a saga. Running instances renew seen_at every 20 seconds.
create table saga_wait_step (
    name    text not null,
    version integer not null,
    step    text not null,
    -- Empty if the step waits only for a time.
    types   text[] not null,
    seen_at timestamptz not null default clock_timestamp(),
    PRIMARY KEY (name, version, step)
);

-- The steps that each saga has reached, for people. Tidings stores them in the saga's row.
create view saga_step as
 SELECT s.id AS saga,
    s.name AS saga_name,
    s.key AS saga_key,
    step.name,
    step.phase,
    step.commands,
    step.unanswered,
    step.round,
    step.uncertain,
    step.done,
    step.sent_at,
    step.waiting_for,
    step.wake_at,
    step.extended
   FROM saga s
     CROSS JOIN LATERAL jsonb_to_recordset(s.progress -> 'steps'::text) step(name text, phase text, commands integer, unanswered integer, round integer, uncertain boolean, done boolean, sent_at timestamptz, waiting_for text, wake_at timestamptz, extended boolean);

-- Stores a new saga, with a first line in its log if there is a cause. Returns false if saga_begun finds another one.
-- Two copies of a start event may also conflict on a stable id.
create function saga_begin(new_id uuid, new_name text, new_version integer, new_key text, new_status text,
        new_reason text, new_state jsonb, new_progress jsonb, new_due timestamptz, new_correlation text, cause text,
        cause_id text, steps text, new_context text, new_tenant text, new_state_hash bigint)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id, context, tenant,
                      state_hash)
    select new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation,
           new_context, new_tenant, new_state_hash
     where not exists (select from saga s where s.name = new_name and s.key = new_key and '' in (s.tenant, new_tenant))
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

-- Returns a saga that has taken a key. One without a tenant takes it from all tenants, and the other way round.
create function saga_begun(of_name text, of_key text, of_tenant text)
    returns TABLE(id uuid, status text, event_id text, state_hash bigint)
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
begin
    return query
    select s.id, s.status, (select t.cause_id from saga_transition t where t.saga = s.id order by t.revision limit 1),
           s.state_hash
      from saga s where s.name = of_name and s.key = of_key and (of_tenant = '' or s.tenant in ('', of_tenant))
     limit 1;
end $$;

-- Stores a saga that this transaction has locked, with a line in its log if there is a cause. Returns false if its
-- revision has changed.
--
-- A request that is not applied stays, and makes the saga due. An earlier due_at in the future also stays: a needless
-- check costs less than a change of every index.
create function saga_change(changed_id uuid, read_revision bigint, heard boolean, new_status text, new_reason text,
        new_state jsonb, new_progress jsonb, new_due timestamptz, cause text, cause_id text, from_status text,
        steps text)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    before_state jsonb;
begin
    update saga s
       set status = new_status, reason = new_reason, state = new_state, progress = new_progress,
           due_at = case when s.request is not null and not heard then clock_timestamp()
                         when s.due_at > clock_timestamp() and s.due_at < new_due then s.due_at
                         else new_due end,
           request = case when not heard then s.request end, request_reason = case when not heard then s.request_reason end,
           revision = s.revision + 1, changed_at = clock_timestamp(), failures = 0, failed_at = null, failure = null
      from saga before
     where s.id = changed_id and s.revision = read_revision and before.id = s.id
 returning before.state into before_state;
    if not found then
        return false;
    end if;
    if cause is not null then
        insert into saga_transition (saga, revision, cause, cause_id, from_status, to_status, steps, changed)
        values (changed_id, read_revision + 1, cause, cause_id, from_status, new_status, steps,
                case when before_state <> new_state then
                    (select jsonb_object_agg(n.key, n.value) from jsonb_each(new_state) n
                      where before_state -> n.key is distinct from n.value) end);
    end if;
    return true;
end $$;

-- Stores the timers of sagas, and returns their number. It skips a saga that has changed since it was read, that has a
-- request, or that another transaction has locked. So it never waits, and takes part in no deadlock.
create function saga_change_timers(ids uuid[], read_revisions bigint[], progresses text[], dues timestamptz[])
    returns integer
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
declare
    free uuid[];
begin
    free := array(select s.id from saga s
                   where s.id = any(ids) and s.revision = read_revisions[array_position(ids, s.id)] and s.request is null
                     for update skip locked);
    update saga s
       set progress = progresses[array_position(ids, s.id)]::jsonb, due_at = dues[array_position(ids, s.id)],
           revision = s.revision + 1, changed_at = clock_timestamp(), failures = 0, failed_at = null, failure = null
     where s.id = any(free);
    return cardinality(free);
end $$;

-- Deletes expired events, and returns the number of rows that it has looked at. An event that a wait has not seen stays
-- for another hour.
create function saga_event_forget(row_limit integer)
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    expired cursor for select e.key, e.name, e.step, e.position, e.expires_at from saga_event e
                        where e.delete_at <= now() order by e.delete_at limit row_limit for update skip locked;
    looked int := 0;
begin
    for k in expired loop
        looked := looked + 1;
        if exists (select from (select * from saga_wait o where o.key = k.key offset 0) w
                    where w.name = k.name and w.step = k.step and w.since <= k.expires_at and w.seen < k.position
                      and (select true from saga s where s.id = w.saga)) then
            update saga_event set delete_at = now() + interval '1 hour' where current of expired;
        else
            delete from saga_event where current of expired;
        end if;
    end loop;
    return looked;
end $$;

-- Keeps an event, and locks its key until the transaction ends.
create function saga_event_keep(of_name text, of_step text, of_key text, of_source text, of_id text, of_type text,
        keep_ms bigint, of_queue text, of_exchange text, of_routing_key text, of_properties text, of_body bytea)
    returns void
    language plpgsql
    set search_path = tidings
as $$
declare
    expires timestamptz;
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_wait'::regclass::oid::text || ' ' || of_name || ' ' || of_key, 0));
    expires := clock_timestamp() + keep_ms * interval '1 ms';
    insert into saga_event (name, step, key, identity, message_id, type, expires_at, delete_at, queue, exchange,
                            routing_key, properties, body)
    values (of_name, of_step, of_key, sha256(convert_to(of_source || ' ' || of_id, 'UTF8')), of_id, of_type, expires,
            expires, of_queue, of_exchange, of_routing_key, of_properties, of_body);
end $$;

-- Returns the first event above a position that fits a wait. An event counts for only one step of a saga, and the
-- start event for none. A deployment may have added types since the wait began.
create function saga_event_next(of_saga uuid, of_step text, after_position bigint)
    returns SETOF saga_event
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    w saga_wait;
    began record;
    used constant bytea[] := array(select o.counted from saga_wait o where o.saga = of_saga and o.counted is not null);
begin
    select * into w from saga_wait o where o.saga = of_saga and o.step = of_step;
    select t.cause, t.cause_id into began from saga_transition t
     where t.saga = of_saga and t.revision <= 1 and t.from_status is null;
    w.types := w.types || (select d.types from saga_wait_step d
                            where d.name = w.name and d.version = (select s.version from saga s where s.id = of_saga)
                              and d.step = w.step);
    return query
    select * from saga_event e
     where e.key = w.key and e.name = w.name and e.step = w.step and e.position > after_position
       and e.expires_at >= w.since and e.type = any(w.types) and e.identity <> all(used)
       and (e.type, e.message_id) is distinct from (began.cause, began.cause_id)
     order by e.position limit 1;
end $$;

-- Returns a saga by its id.
create function saga_find(of_id uuid)
    returns SETOF saga
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    return query select * from saga s where s.id = of_id;
end $$;

-- Returns a saga by its name and key.
create function saga_find(of_name text, of_key text)
    returns SETOF saga
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    return query select * from saga s where s.name = of_name and s.key = of_key;
end $$;

-- Returns a saga by its id, and locks it until the transaction ends.
create function saga_lock(of_id uuid, skips_locked boolean)
    returns SETOF saga
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    if skips_locked then
        return query select * from saga s where s.id = of_id for update skip locked;
    else
        return query select * from saga s where s.id = of_id for update;
    end if;
end $$;

-- Returns the sagas with these ids that no other transaction has locked, and locks them until the transaction ends.
create function saga_lock_free(ids uuid[])
    returns SETOF saga
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off
        set plan_cache_mode = force_generic_plan
as $$
begin
    return query select * from saga s where s.id = any(ids) for update skip locked;
end $$;

-- Returns whether a command is still in the outbox.
create function saga_may_wait(of_source text, of_id text)
    returns boolean
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    return exists (select from outbox o where o.must_route and o.source = of_source and o.message_id = of_id);
end $$;

-- Returns the sagas of these versions that are due first, unless one of their queues lacks a message, or has fetched ones.
-- Rows that are due before from_due are skipped, as in scheduled_move.
create function saga_next(names text[], versions integer[], from_due timestamptz, row_limit integer)
    returns TABLE(id uuid, due_at timestamptz)
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
#variable_conflict use_column
declare
    held constant text[] := array(
        select c.saga from queue_cursor c
         where c.saga = any(names)
           and (c.holds_saga_until > now() or unhandled_fetched_backlog(c.queue, 1) > 0));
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

-- Locks the entry of a participant until the transaction ends, even if there is no entry yet. The query is a statement
-- of its own, so it sees what the previous holder of the lock has committed.
create function saga_participation_lock(of_saga text, of_step text)
    returns SETOF saga_participation
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_participation'::regclass::oid::text || ' ' || of_step || ' ' || of_saga, 0));
    return query select * from saga_participation p where p.saga = of_saga and p.step = of_step;
end $$;

-- Records a failure, and postpones the saga. The pause doubles with each failure in a row, up to 64 times. Nothing
-- changes if another transaction has locked the saga.
create function saga_put_off(of_id uuid, pause_ms bigint, why text)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    perform saga_lock(of_id, true);
    if found then
        -- coalesce keeps the planner from using the index on due_at instead of the key.
        update saga s
           set due_at = clock_timestamp() + pause_ms * (1 << least(s.failures, 6)) * interval '1 ms',
               failures = s.failures + 1, failed_at = clock_timestamp(), failure = why
         where s.id = of_id and coalesce(s.due_at, 'infinity') <> 'infinity';
    end if;
end $$;

-- Returns the timers of sagas that have not ended, and have neither a request nor a failure. It locks nothing:
-- saga_change_timers checks the revisions.
-- "offset 0" keeps the planner from using the index of all sagas that have not ended.
create function saga_timers(ids uuid[])
    returns TABLE(id uuid, name text, version integer, revision bigint, progress jsonb, due_at timestamptz)
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select s.id, s.name, s.version, s.revision, s.progress, s.due_at
      from (select * from saga where id = any(ids) offset 0) s
     where s.request is null and s.failures = 0 and s.status in ('RUNNING', 'COMPENSATING', 'STUCK');
end $$;

-- Closes a wait, and adds its late events to the saga's log. The time of the saga's last change stays, because the
-- retention counts from it.
create function saga_wait_close(of_saga uuid, of_step text, counted_position bigint)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    most_late constant int := 10;
    note constant text := of_step || ': no longer waiting';
    s record;
    w saga_wait;
    e saga_event;
    newest bigint;
begin
    select a.status, a.revision into s from saga a where a.id = of_saga for update;
    if not found then
        delete from saga_wait o where o.saga = of_saga;
        return;
    end if;
    select * into w from saga_wait o where o.saga = of_saga and o.step = of_step;
    if counted_position > 0 then
        select k.identity into w.counted from saga_event k
         where k.key = w.key and k.name = w.name and k.step = w.step and k.position = counted_position;
    end if;
    select max(k.position) into newest from saga_event k where k.key = w.key and k.name = w.name and k.step = w.step;
    while w.seen < newest and w.late < most_late loop
        select * into e from saga_event_next(of_saga, of_step, w.seen);
        exit when not found;
        w.seen := e.position;
        continue when e.identity = w.counted;
        continue when exists (select from saga_transition t
                               where t.saga = of_saga and t.steps = note and t.cause = e.type and t.cause_id = e.message_id);
        w.late := w.late + 1;
        update saga a set revision = a.revision + 1 where a.id = of_saga returning a.revision into s.revision;
        insert into saga_transition (saga, revision, cause, cause_id, from_status, to_status, steps)
        values (of_saga, s.revision, e.type, e.message_id, s.status, s.status, note);
    end loop;
    update saga_wait o
       set is_open = false, counted = w.counted, seen = greatest(w.seen, newest), late = w.late,
           key = case when w.late < most_late then o.key end
     where o.saga = of_saga and o.step = of_step;
end $$;

-- Opens a wait, and returns whether an event may fit already. The lock makes it take turns with saga_event_keep, so the
-- later transaction sees the earlier one. Above read committed it would not, and the saga must look again.
create function saga_wait_open(of_saga uuid, of_name text, of_step text, of_key text, of_types text[],
        ends timestamptz)
    returns boolean
    language plpgsql
    set search_path = tidings
as $$
begin
    perform pg_advisory_xact_lock_shared(
        hashtextextended('saga_wait'::regclass::oid::text || ' ' || of_name || ' ' || of_key, 0));
    insert into saga_wait (saga, step, name, key, types, until) values (of_saga, of_step, of_name, of_key, of_types, ends);
    return of_key is not null and (current_setting('transaction_isolation') <> 'read committed'
                                   or exists (select from saga_event_next(of_saga, of_step, 0)));
end $$;

-- Returns a page of the waits with a key. The comparison of rows keeps the planner from using the primary key.
create function saga_waiters(of_name text, of_step text, of_key text, after_saga uuid, row_limit integer)
    returns TABLE(saga uuid, version integer, correlation_id text, is_open boolean)
    language plpgsql stable
    set enable_sort = off set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off
        set enable_mergejoin = off set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
begin
    return query
    select w.saga, coalesce(s.version, 0), coalesce(s.correlation_id, ''), w.is_open and s.version is not null
      from (select o.saga, o.is_open from saga_wait o
             where o.key = of_key and o.name = of_name and (o.step, o.saga) > (of_step, after_saga) and o.step <= of_step
             order by o.step, o.saga limit row_limit) w
      left join lateral (select a.version, a.correlation_id from saga a where a.id = w.saga offset 0) s on true;
end $$;

-- Returns the commands that are still in the outbox, as saga_may_wait does for one.
create function saga_waiting_commands(of_source text, ids text[])
    returns SETOF text
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
begin
    return query
    select wanted.id from unnest(ids) wanted (id)
     cross join lateral (select from outbox o
                          where o.must_route and o.source = of_source and o.message_id = wanted.id limit 1) waiting;
end $$;
