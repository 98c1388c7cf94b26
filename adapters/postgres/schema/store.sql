-- Functions for the whole schema.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- Returns where an instance may have work within a time, so that its idle loops share one query. Rows that are due
-- before from_due are skipped, as in unhandled_due_queues.
--
-- A search of the outbox crosses the deleted rows that an old snapshot keeps. If they are many, it answers true instead.
create function store_due_work(of_queues text[], from_due timestamptz, within_ms bigint, with_behind boolean,
        saga_names text[], saga_versions integer[])
    returns TABLE(looked_at timestamptz, queues text[], has_sagas boolean, has_scheduled boolean, has_outbox boolean)
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    soon constant timestamptz := clock_timestamp() + within_ms * interval '1 ms';
begin
    return query
    select q.looked_at, q.queues,
           exists (select from saga_next(saga_names, saga_versions, from_due, 1) s where s.due_at <= soon),
           ((select s.due_at from scheduled s where s.due_at >= from_due order by s.due_at limit 1) <= soon) is true,
           case when pg_stat_get_dead_tuples('outbox'::regclass) >= 10000 then true
                else (select o.id from outbox o order by o.lane, o.id limit 1) is not null end
      from unhandled_due_queues(of_queues, from_due, within_ms, with_behind) q;
end $$;

-- Raises an error, so that a commit which was sent with the statement does not run.
create function store_fail(why text)
    returns boolean
    language plpgsql
as $$
begin
    raise exception '%', why;
end $$;

-- Returns the number of the last migration that has run. Each migration replaces it.
create function store_last_migration()
    returns integer
    language sql immutable
as $$select 39$$;

-- Raises each sequence that is behind its table, and returns the names of these sequences. It never lowers one.
--
-- It reads only rows above each sequence, so deleted rows cost nothing. "scheduled" has no index for its sequence, and
-- is read whole only if its last row is ahead. A locked table is left for the next call: nobody can add to it meanwhile.
create function store_raise_sequences()
    returns SETOF text
    language plpgsql security definer
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set lock_timeout = 0 set search_path = tidings,
        pg_temp
as $$
declare
    counter regclass;
    highest text;
    drawn bigint;
    needed bigint;
begin
    for counter, highest in
        select ('outbox_id_' || n::text)::regclass, 'select max(id) from outbox where id > $1 and lane = ' || n::text
          from generate_series(0, 63) n
        union all
        select 'event_position', 'select greatest((select max(position) from event where position > $1),
                                                  (select max(position) from event_projection))'
        union all
        select pg_get_serial_sequence('unhandled', 'id')::regclass, 'select max(id) from unhandled where id > $1'
        union all
        select pg_get_serial_sequence('scheduled', 'seq')::regclass, $query$
               select max(seq) from scheduled
                where $1 < (select seq from scheduled where due_at > case when $1 = 0 then '-infinity' else now() end
                             order by due_at desc, seq desc limit 1)$query$
    loop
        begin
            set local lock_timeout to '100ms';
            drawn := coalesce(pg_sequence_last_value(counter), 0);
            execute highest into needed using drawn;
        exception when lock_not_available then
            continue;
        end;
        continue when needed is null or needed <= drawn;
        -- Another session may have raised the sequence and drawn from it meanwhile.
        set local lock_timeout to 0;
        perform pg_advisory_xact_lock(hashtext('tidings sequences'), 'outbox'::regclass::oid::int);
        -- After "restart with", a sequence shows its value only when one is drawn.
        if needed > coalesce(pg_sequence_last_value(counter), nextval(counter)) then
            perform setval(counter, needed);
            return next counter::text;
        end if;
    end loop;
end $$;
revoke all on function store_raise_sequences() from public;

-- Fails the start of previews 2 to 6, which ask this function for the number of the last migration.
create function store_version()
    returns integer
    language plpgsql
as $$
begin
    raise exception 'These tables belong to a newer release of Tidings, and this release cannot use them. Start the newer release.';
end $$;

-- Returns how much work the service could do now, whether or not it runs. Autoscalers call this function, so its name,
-- its argument and its meaning stay. It counts up to 10,000 of each kind, and leaves out the work that waits for a
-- person or for a later time.
--
-- queue_schema has the service's queues, if they are in PostgreSQL. Null leaves the queues out.
create function work_due(queue_schema text DEFAULT 'tidings_broker'::text)
    returns bigint
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
declare
    most constant int := 10000;
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now constant timestamptz := clock_timestamp();
    own text[];
    is_there boolean := false;
    last_used text;
    queued bigint := 0;
begin
    own := array(select distinct q.queue from service_queue q where q.is_lasting);
    if queue_schema is not null and own <> '{}' and (select r.transport from service_revision r) = 'postgresql' then
        if to_regclass(format('%I.queue', queue_schema)) is not null then
            execute format('select exists (select from %I.queue where name = any($1))', queue_schema) into is_there using own;
        end if;
        -- Queues with the same names stay behind when a service changes to those of another database.
        select n.value into last_used from service_broker_note n where n.key = 'location';
        if is_there and last_used is not null then
            select last_used = concat_ws('/', 'postgresql ' || system_identifier, d.oid, queue_schema) into is_there
              from pg_control_system(), pg_database d where d.datname = current_database();
        end if;
        if not is_there then
            raise exception 'the queues of this service are not in the schema % of this database', queue_schema
                using hint = 'Pass their schema to work_due. If they are in another database, pass null, and count them there.'
                             ' After a restore from a dump, start the service once.';
        end if;
        own := array(select unnest(own) except select p.queue from subscription_pause p);
        execute format('select count(*) from (select from %1$I.queue q join %1$I.message m on m.queue = q.id
                                               where q.name = any($1) limit $2) waiting', queue_schema)
           into queued using own, most;
    end if;
    return queued
        -- During an attempt, due_at is the end of the claim. The last condition is that of unhandled_claim.
        + (select count(*) from (
               select from unhandled u
                where u.state = 'RETRY' and (u.due_at <= by_now or u.attempts > u.ended)
                  and not exists (select from subscription_pause p where p.queue = u.queue)
                  and (u.leads or not u.blocks or unhandled_before(u.queue, u.subject, u.publisher, u.stamp, u.id) is null)
                limit most) retries)
        -- Followers are a part of their queue's backlog, unless they wait for a person or for a later attempt.
        + (select coalesce(sum(w.rows), 0)::bigint
             from (select queue, subject, publisher, count(*) as rows
                     from (select u.queue, u.subject, u.publisher from unhandled u
                            where u.state = 'BEHIND' and u.stamp > 0
                              and not exists (select from subscription_pause p where p.queue = u.queue) limit most) u
                    group by queue, subject, publisher) w
            cross join lateral unhandled_first(w.queue, w.subject, w.publisher) f
            where f.state = 'BEHIND' or (f.state = 'RETRY' and (f.due_at <= by_now or f.has_begun)))
        + (select count(*) from (
               select from outbox o where o.given_up_at is null and (o.held_until is null or o.held_until <= by_now)
                limit most) unsent)
        + (select count(*) from (select from scheduled s where s.due_at <= by_now limit most) messages)
        + (select count(*) from recurrence r where r.next_tick <= by_now)
        + (select count(*) from (select from saga s where s.due_at <= by_now limit most) timers)
        + (select coalesce(sum(b.rows), 0)::bigint from event_backlogs(most) b)
        -- A version that is being built has no backlog there.
        + (select count(*) from (
               select from (select p.name, min(p.position) as position from event_projection p
                             where not p.is_live and not p.is_retired group by p.name) p
                 join event e on e.position > p.position
                limit most) rebuilds)
        + (select count(*) from (
               select from event_parked k
                where k.is_wanted and exists (select from event_projection p where p.name = k.projection and not p.is_retired)
                limit most) streams);
end $$;
