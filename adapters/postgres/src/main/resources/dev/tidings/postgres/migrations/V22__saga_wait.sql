-- Steps of sagas that wait for an event or a time.

-- One row for each wait of a saga. It stays after the wait, so that the saga's log can show late events. Only a
-- transaction that has locked the saga changes it.
create table saga_wait (
    saga    uuid        not null,
    step    text        not null,
    -- The name of the saga.
    name    text        not null,
    -- Null if the step waits only for a time, and after ten late events.
    key     text,
    -- The types of the events that end the wait.
    types   text[]      not null,
    since   timestamptz not null default clock_timestamp(),
    -- Null for a wait without a limit.
    until   timestamptz,
    is_open boolean     not null default true,
    -- The identity of the event that has ended the wait.
    counted bytea,
    -- The last position in saga_event that the closed wait has seen, and the number of its late events.
    seen    bigint      not null default 0,
    late    int         not null default 0,
    primary key (saga, step)
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000);

-- Finds the sagas of an event.
create index saga_wait_key on saga_wait (key, name, step, saga) where key is not null;

-- Finds overdue waits.
create index saga_wait_until on saga_wait (until) where is_open and until is not null;

-- The events that sagas may wait for, as they were received. One row for each step and key that an event has.
create table saga_event (
    name        text        not null,
    step        text        not null,
    key         text        not null,
    -- For each key, rises in the order of the commits.
    position    bigint      not null generated always as identity,
    -- A hash of the event's source and id.
    identity    bytea       not null,
    message_id  text        not null,
    type        text        not null,
    -- A wait that begins later does not see the event.
    expires_at  timestamptz not null,
    -- Later than expires_at while a wait still needs the event.
    delete_at   timestamptz not null,
    queue       text        not null,
    exchange    text        not null,
    routing_key text        not null,
    properties  text        not null,
    body        bytea       not null,
    primary key (key, name, step, position)
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000);

-- Finds expired events.
create index saga_event_expired on saga_event (delete_at);

-- The waiting steps of each version of a saga. Running instances renew seen_at every 20 seconds.
create table saga_wait_step (
    name    text        not null,
    version int         not null,
    step    text        not null,
    -- Empty if the step waits only for a time.
    types   text[]      not null,
    seen_at timestamptz not null default clock_timestamp(),
    primary key (name, version, step)
);

-- Returns the first event above a position that fits a wait. An event counts for only one step of a saga, and the
-- start event for none. A deployment may have added types since the wait began.
create function saga_event_next(of_saga uuid, of_step text, after_position bigint) returns setof saga_event
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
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

-- Opens a wait, and returns whether an event may fit already. The lock makes it take turns with saga_event_keep, so the
-- later transaction sees the earlier one. Above read committed it would not, and the saga must look again.
create function saga_wait_open(of_saga uuid, of_name text, of_step text, of_key text, of_types text[], ends timestamptz)
    returns boolean language plpgsql set search_path from current as $$
begin
    perform pg_advisory_xact_lock_shared(
        hashtextextended('saga_wait'::regclass::oid::text || ' ' || of_name || ' ' || of_key, 0));
    insert into saga_wait (saga, step, name, key, types, until) values (of_saga, of_step, of_name, of_key, of_types, ends);
    return of_key is not null and (current_setting('transaction_isolation') <> 'read committed'
                                   or exists (select from saga_event_next(of_saga, of_step, 0)));
end $$;

-- Keeps an event, and locks its key until the transaction ends.
create function saga_event_keep(of_name text, of_step text, of_key text, of_source text, of_id text, of_type text,
        keep_ms bigint, of_queue text, of_exchange text, of_routing_key text, of_properties text, of_body bytea)
    returns void language plpgsql set search_path from current as $$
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

-- Returns a page of the waits with a key. The comparison of rows keeps the planner from using the primary key.
create function saga_waiters(of_name text, of_step text, of_key text, after_saga uuid, row_limit int)
    returns table (saga uuid, version int, correlation_id text, is_open boolean)
    language plpgsql stable set enable_sort = off set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
    return query
    select w.saga, coalesce(s.version, 0), coalesce(s.correlation_id, ''), w.is_open and s.version is not null
      from (select o.saga, o.is_open from saga_wait o
             where o.key = of_key and o.name = of_name and (o.step, o.saga) > (of_step, after_saga) and o.step <= of_step
             order by o.step, o.saga limit row_limit) w
      left join lateral (select a.version, a.correlation_id from saga a where a.id = w.saga offset 0) s on true;
end $$;

-- Closes a wait, and adds its late events to the saga's log. The time of the saga's last change stays, because the
-- retention counts from it.
create function saga_wait_close(of_saga uuid, of_step text, counted_position bigint) returns void
    language plpgsql set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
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

-- Returns the highest version of a saga that waits for events and is in use, or 0.
create function saga_wait_version(of_name text) returns int
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return coalesce((
        select d.version from saga_wait_step d
         where d.name = of_name and d.types <> '{}'
           and (d.seen_at > now() - interval '1 minute'
                or (select true from saga s
                     where s.name = d.name and s.version = d.version and s.status in ('RUNNING', 'COMPENSATING', 'STUCK')
                     limit 1))
         order by d.version desc limit 1), 0);
end $$;

-- Deletes expired events, and returns the number of rows that it has looked at. An event that a wait has not seen stays
-- for another hour.
create function saga_event_forget(row_limit int) returns int
    language plpgsql set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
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

-- Returns the entries of the catalogue (TroubleKind) that the tables show. Each part reads at most "bound" rows for
-- each queue, saga or projection. "waited" is in milliseconds, and null if the entry is not about lateness.
create or replace function troubles(bound int)
    returns table (code text, name text, rows bigint, waited bigint, why text, subjects bigint)
    language sql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set enable_sort = off as $$
    with recursive
    retrying as (
        (select queue from unhandled where state = 'RETRY' order by queue limit 1)
        union all
        select (select u.queue from unhandled u where u.state = 'RETRY' and u.queue > r.queue order by u.queue limit 1)
          from retrying r where r.queue is not null),
    blocked as (
        (select queue from unhandled where state = 'BEHIND' order by queue limit 1)
        union all
        select (select u.queue from unhandled u where u.state = 'BEHIND' and u.queue > b.queue order by u.queue limit 1)
          from blocked b where b.queue is not null),
    timed as (
        (select name, version from saga where due_at is not null order by name, version limit 1)
        union all
        select n.name, n.version
          from timed t
         cross join lateral (select name, version from saga
                              where due_at is not null and (name, version) > (t.name, t.version)
                              order by name, version limit 1) n),
    -- Each subject with waiting messages, and the state of its first message. A waiting message is in the index of
    -- chains itself, so the search ends within its subject.
    chains as (
        select w.queue, w.rows, w.since,
               (select f.state from unhandled f
                 where f.blocks and f.state <> 'DISCARDED' and (f.queue, f.subject) >= (w.queue, w.subject)
                 order by f.queue, f.subject, f.id limit 1) as first
          from (select b.queue, u.subject, count(*) as rows, min(u.since) as since
                  from blocked b
                 cross join lateral (select subject, least(nullif(time, 'epoch'), came_at) as since from unhandled
                                      where state = 'BEHIND' and queue = b.queue order by subject, id limit bound) u
                 group by b.queue, u.subject) w),
    -- A retry is stuck if it is overdue and no earlier message of its subject holds it back.
    stuck (queue, is_suspect, since) as (
        select r.queue, s.is_suspect, u.due_at
          from retrying r cross join (values (false), (true)) s (is_suspect)
         cross join lateral (select id, subject, blocks, due_at from unhandled
                              where state = 'RETRY' and queue = r.queue and (attempts > ended) = s.is_suspect
                                and due_at < now() - interval '1 minute' order by due_at limit bound) u
         where not u.blocks or u.id = (select f.id from unhandled f
                                        where f.blocks and f.state <> 'DISCARDED' and (f.queue, f.subject) >= (r.queue, u.subject)
                                        order by f.queue, f.subject, f.id limit 1)
        union all
        select queue, false, null from chains where first = 'BEHIND'),
    found (code, name, rows, since, why, subjects) as (
        select 'outbox-old', '', (select count(*) from (select from outbox where given_up_at is null limit bound) o),
               min(r.created_at), '', null::bigint
          from outbox_lane l
         cross join lateral (select created_at from outbox where lane = l.lane and given_up_at is null order by id limit 1) r
        having min(r.created_at) < now() - interval '1 minute'
        union all
        select 'rows-held', type, count(*), null, coalesce(reason, ''), null
          from (select type, reason from outbox where held_until < 'infinity'
                 order by outbox_obstacle(lane, exchange, routing_key, reason), held_until limit bound) o group by type, reason
        union all
        select 'rows-given-up', type, count(*), null, coalesce(reason, ''), null
          from (select type, reason from outbox where given_up_at is not null order by given_up_at limit bound) o
         group by type, reason
        union all
        select 'lanes-ownerless', '', count(*), null, '', null from outbox_lane where expires_at < now() having count(*) > 0
        union all
        -- The newest, so that a new cause shows beside many old dead letters.
        select 'dead-letters', queue, count(*), null, coalesce(reason, ''), null
          from (select queue, reason from unhandled where state = 'DEAD' order by id desc limit bound) u group by queue, reason
        union all
        select 'retries-stuck', queue, count(*), min(since), case when is_suspect then 'an attempt never ended' else '' end, null
          from stuck group by queue, is_suspect
        union all
        select 'subjects-blocked', queue, sum(rows)::bigint, null, '', count(*) from chains where first = 'DEAD' group by queue
        union all
        select 'subjects-late', queue, sum(rows)::bigint, min(since), '', count(*)
          from chains where first = 'RETRY' and since < now() - interval '10 minutes' group by queue
        union all
        select 'sagas-stuck', name, count(*), null, '', null
          from (select name from saga where status = 'STUCK' limit bound) s group by name
        union all
        select 'sagas-failing', name, count(*), null, '', null
          from (select name from saga where failures >= 3 limit bound) s group by name
        union all
        select 'sagas-overdue', t.name, count(*), min(s.due_at), '', null
          from timed t
         cross join lateral (select due_at from saga
                              where name = t.name and version = t.version and due_at < now() - interval '1 minute'
                              order by due_at limit bound) s group by t.name
        union all
        -- Leaves out the sagas of the three entries above. A wait has no wake_at if a deployment has removed its timeout.
        select 'waits-overdue', name, count(*), min(since), '', null
          from (select w.name, min(w.until) as since
                  from (select saga, step, name, until from saga_wait
                         where is_open and until < now() - interval '5 minutes' order by until limit bound) w
                 cross join lateral (select status, failures, due_at, progress from saga where id = w.saga offset 0) s
                 where s.status = 'RUNNING' and s.failures < 3 and s.due_at >= now() - interval '1 minute'
                   and exists (select from jsonb_array_elements(s.progress -> 'steps') p
                                where p ->> 'name' = w.step and p ->> 'wake_at' is not null)
                 group by w.name, w.saga) o group by name
        union all
        select 'schedule-overdue', '', count(*), min(due_at), '', null
          from (select due_at from scheduled where due_at < now() - interval '1 minute' order by due_at limit bound) s
        having count(*) > 0
        union all
        select 'tick-overdue', name, count(*), min(next_tick), '', null
          from recurrence where next_tick < now() - interval '1 minute' group by name
        union all
        select 'queue-paused', queue, 1, null, why, null from subscription_pause
        union all
        select 'projection-parked', p.name, count(*), null, '', null
          from (select distinct name from event_projection where not is_retired) p
         cross join lateral (select from event_parked k where k.projection = p.name limit bound) k group by p.name
        union all
        select 'projection-behind', name, rows, now() - waited * interval '1 millisecond', '', null
          from event_backlogs(least(bound, 10000)) where waited > 60000
        union all
        select 'projection-stopped', o.projection, 1, max(o.expires_at), '', null
          from event_projector o
         where exists (select from event_projection p where p.name = o.projection and not p.is_retired)
         group by o.projection having max(o.expires_at) < now() - interval '1 minute'
        union all
        -- The command line reports the jobs that it runs itself.
        select 'job-stalled', '', count(*), null, why, null
          from (select case state when 'STOPPED' then 'stopped' else 'no progress for a minute' end as why from operator_job
                 where started_at is not null and not attended
                   and (state = 'STOPPED' or state = 'RUNNING' and moved_at < now() - interval '1 minute') limit bound) j
         group by why
        union all
        -- The committed events behind the first open append. The locks are those of event_horizon.
        select 'append-open', '', count(*), min(time), '', null
          from (select e.time from event e
                 where exists (select from event_projection p where not p.is_retired)
                   and e.position > (select min((l.classid::bigint & 65535) << 32 | l.objid::bigint) from pg_locks l
                                      where l.locktype = 'advisory' and l.objsubid = 1
                                        and l.database = (select d.oid from pg_database d where d.datname = current_database())
                                        and l.classid::bigint >> 16 = 'event_position'::regclass::oid::bigint & 32767)
                 order by e.position limit least(bound, 10000)) e
        having min(time) < now() - interval '1 minute')
    select code, name, rows, (extract(epoch from now() - since) * 1000)::bigint, why, subjects
      from found order by code, rows desc, name, why
$$;

-- Roles that got their rights by "grant on all tables" have none on new tables, and troubles reads saga_wait also for
-- instances of earlier releases. So each role gets the rights on the new tables that it has on saga.
do $$
declare
    new_functions constant text := 'saga_event_next, saga_wait_open, saga_event_keep, saga_waiters, '
                                   'saga_wait_close, saga_wait_version, saga_event_forget';
    statement text;
begin
    for statement in
        select distinct format('grant %s on saga_wait, saga_event, saga_wait_step to %s', a.privilege_type,
                               case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'saga'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function %s to %s', new_functions, a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 22';
