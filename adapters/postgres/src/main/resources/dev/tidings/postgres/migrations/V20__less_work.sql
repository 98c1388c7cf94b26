-- Functions that do the same work with fewer statements, or on fewer rows. Instances of earlier releases keep theirs.

-- Raises an error, so that a commit which was sent with the statement does not run.
create function store_fail(why text) returns boolean language plpgsql volatile as $$
begin
    raise exception '%', why;
end $$;

-- Answers as inbox_lookup does, for many messages in their order. Where "searches" is true, it finds a copy whatever
-- its time was, as inbox_knows does. Subqueries with a limit keep the planner from reading a whole table for all messages.
create function inbox_lookup_all(
    consumers text[], sources text[], ids text[], times timestamptz[], subjects text[], searches boolean[]) returns setof text
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
    seen boolean[];
    searched int;
begin
    if true = all(searches) then
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id limit 1)
                        from unnest(consumers, sources, ids) with ordinality k(consumer, source, id, ord) order by k.ord);
    else
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id and i.time = k.time
                               limit 1)
                        from unnest(consumers, sources, ids, times) with ordinality k(consumer, source, id, time, ord)
                       order by k.ord);
        -- A search reads each partition, so one message must not bring it on all the others.
        foreach searched in array array_positions(searches, true) loop
            seen[searched] := inbox_knows(consumers[searched], sources[searched], ids[searched]);
        end loop;
    end if;
    return query
    select case when k.is_seen then 'SEEN'
                when (select true from unhandled u
                       where u.queue = k.consumer and u.source = k.source and u.message_id = k.id limit 1) then 'WAITING'
                when k.time > '1970-01-01Z' and k.time < (select forgotten_before from inbox_horizon where singleton)
                then 'FORGOTTEN'
                when k.subject is not null and (
                         select u.id from unhandled u
                          where u.queue = k.consumer and u.subject = k.subject and u.blocks and u.state <> 'DISCARDED'
                          order by u.id desc limit 1) is not null then 'BLOCKED'
                else 'UNSEEN' end
      from unnest(consumers, sources, ids, times, subjects, seen)
           with ordinality k(consumer, source, id, time, subject, is_seen, ord)
     order by k.ord;
end $$;

-- Returns the sagas with these ids that no other transaction has locked, and locks them until the transaction ends.
create function saga_lock_free(ids uuid[]) returns setof saga
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return query select * from saga s where s.id = any(ids) for update skip locked;
end $$;

-- Answers as outbox_claim does, with a small plan for the usual case: no row is held, no range is searched, and an equal
-- share of the limits suits each lane. It leaves all other cases to outbox_claim.
--
-- The lease of a lane is searched backwards. An old snapshot keeps each version of it, and the newest is usually last.
create function outbox_claim_new(
    me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[], sweep_tos bigint[],
    wanted_lanes smallint[], wanted_ids bigint[], row_limit int, byte_limit bigint)
    returns table (
        xmin bigint, xmax bigint, swept bigint, wanted bigint, part int, lane smallint, id bigint, subject text,
        must_route boolean, exchange text, routing_key text, message_id text, source text, type text, "time" timestamptz,
        content_type text, correlation_id text, traceparent text, tracestate text, body bytea, held boolean,
        attempts smallint, age_ms bigint, behind bigint)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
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
               t.routing_key, t.message_id, t.source, t.type, t.time, t.content_type, t.correlation_id, t.traceparent,
               t.tracestate, t.body, false, t.attempts,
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

-- Deletes confirmed rows, and makes held rows due that waited for them. The epoch proves that the owner has not lost
-- the lane since it claimed the rows. Leases are searched backwards, as in outbox_claim_new.
--
-- Its commit must wait for the disk. After a crash, a deleted row could otherwise reappear below the relay's position
-- and stay there.
create or replace function outbox_remove(me text, lanes smallint[], ids bigint[], epochs bigint[]) returns int
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
declare
    mine smallint[];
    removed int;
    held_lanes smallint[];
    subjects text[];
    obstacles bigint[];
begin
    select array_agg(l.lane) into mine
      from (select distinct * from unnest(lanes, epochs) u(lane, epoch)) u
     cross join lateral (select l.lane from outbox_lane l
                          where l.lane between u.lane and u.lane and l.owner = me and l.epoch = u.epoch
                          order by l.lane desc limit 1 for share) l;
    with gone as (
        delete from outbox o using unnest(lanes, ids) d(lane, id)
         where d.lane = any(mine) and o.lane = d.lane and o.id = d.id
        returning o.lane, o.subject, case when o.held_until is not null then
            outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason) end as obstacle)
    select count(*), array_agg(g.lane) filter (where g.obstacle is not null),
           array_agg(g.subject) filter (where g.obstacle is not null),
           array_agg(g.obstacle) filter (where g.obstacle is not null)
      into removed, held_lanes, subjects, obstacles
      from gone g;
    if held_lanes is not null then
        perform outbox_free(held_lanes, subjects, obstacles);
    end if;
    return removed;
end $$;

-- The floor of each lane: it has no row up to this id, and none can appear there. The next owner of the lane starts
-- above it, and so skips the deleted rows that an old snapshot keeps. Anybody may empty this table.
create table outbox_floor (
    lane   smallint primary key,
    id     bigint   not null,
    -- The lease of the last owner that has stored or used this floor.
    epoch  bigint   not null,
    -- From outbox_origin.
    origin text     not null
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- Names the run of the server, and the files of the table and of a lane's sequence. A failover, a restore, "truncate"
-- and "alter sequence … restart" each change the result.
create function outbox_origin(server bigint, lane smallint) returns text
    language plpgsql stable set search_path from current set enable_seqscan = off set jit = off as $$
begin
    return concat_ws(' ', server, pg_relation_filenode('outbox'), pg_relation_filenode(('outbox_id_' || lane)::regclass));
end $$;

-- Stores floors of lanes that this owner still holds. A floor stays below the held rows of its lane, because a person
-- may free them. A lane with too many of them to read gets no floor.
create function outbox_store_floors(me text, server bigint, lanes smallint[], epochs bigint[], ids bigint[]) returns void
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    insert into outbox_floor (lane, id, epoch, origin)
    select p.lane, case when h.rows < 100 then least(p.id, h.first - 1) else 0 end, p.epoch, outbox_origin(server, p.lane)
      from unnest(lanes, epochs, ids) p(lane, epoch, id)
     cross join lateral (select l.owner, l.epoch from outbox_lane l
                          where l.lane between p.lane and p.lane order by l.lane desc limit 1) l
     cross join lateral (select count(*) as rows, min(h.id) as first
                           from (select o.id from outbox o where o.lane + 0 = p.lane and o.held_until is not null
                                  order by o.lane + 0, o.held_until, o.id limit 100) h) h
     where l.owner = me and l.epoch = p.epoch
     order by p.lane
        on conflict (lane) do update set id = excluded.id, epoch = excluded.epoch, origin = excluded.origin;
end $$;

-- Returns the floors that are worth using, and that nothing speaks against. Without a floor a lane is read from its
-- lowest id, which is always right.
--
-- A floor counts only if each owner since has known of it. "setval" leaves no trace in the origin. After it, the sequence
-- is below the floor, or it has drawn the ids at the start of the lane or just below the floor again.
create function outbox_floors(server bigint) returns table (lane smallint, id bigint, epoch bigint, owner text)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
    if pg_stat_get_dead_tuples('outbox'::regclass) < 10000 then
        return;
    end if;
    return query
    select f.lane, f.id, l.epoch, l.owner
      from generate_series(0, 63) n
     cross join lateral (select * from outbox_floor f where f.lane between n and n order by f.lane desc limit 1) f
     cross join lateral (select * from outbox_lane l where l.lane between n and n order by l.lane desc limit 1) l
     where f.id > 0 and f.epoch in (l.epoch - 1, l.epoch) and f.origin = outbox_origin(server, f.lane)
       and f.id <= pg_sequence_last_value(('outbox_id_' || f.lane)::regclass)
       and (select o.id from outbox o where o.lane = f.lane and o.id <= least(f.id, 8) order by o.id limit 1) is null
       and (select o.id from outbox o where o.lane = f.lane and o.id between f.id - 16 and f.id order by o.id limit 1) is null;
end $$;

-- Returns the floors of lanes that this owner has just taken, and keeps them valid for the owner after it.
create function outbox_take_floors(me text, server bigint, lanes smallint[])
    returns table (lane smallint, epoch bigint, id bigint)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
    return query
    update outbox_floor f set epoch = v.epoch
      from outbox_floors(server) v
     where v.owner = me and v.lane = any(lanes) and f.lane = v.lane and f.id = v.id
    returning f.lane, f.epoch, f.id;
end $$;

-- Counts waiting rows up to a bound, and skips the deleted rows below the floors. Returns null if there are no floors.
create function outbox_count_above_floors(server bigint, bound bigint) returns bigint
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return (with floors as materialized (select * from outbox_floors(server))
            select (select count(*)
                      from (select from generate_series(0, 63) n
                              left join floors f on f.lane = n
                             cross join lateral (select from outbox o
                                                  where o.lane = n and o.id > coalesce(f.id, 0) and o.given_up_at is null
                                                  order by o.id offset 0) o
                             limit bound) waiting)
             where exists (select from floors));
end $$;

-- Returns the timers of sagas that have not ended, and have neither a request nor a failure. It locks nothing:
-- saga_change_timers checks the revisions.
-- "offset 0" keeps the planner from using the index of all sagas that have not ended.
create function saga_timers(ids uuid[])
    returns table (id uuid, name text, version int, revision bigint, progress jsonb, due_at timestamptz)
    language plpgsql stable set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
#variable_conflict use_column
begin
    return query
    select s.id, s.name, s.version, s.revision, s.progress, s.due_at
      from (select * from saga where id = any(ids) offset 0) s
     where s.request is null and s.failures = 0 and s.status in ('RUNNING', 'COMPENSATING', 'STUCK');
end $$;

-- Returns the commands that are still in the outbox, as saga_may_wait does for one.
create function saga_waiting_commands(of_source text, ids text[]) returns setof text
    language plpgsql stable set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
begin
    return query
    select wanted.id from unnest(ids) wanted (id)
     cross join lateral (select from outbox o
                          where o.must_route and o.source = of_source and o.message_id = wanted.id limit 1) waiting;
end $$;

-- Stores the timers of sagas, and returns their number. It skips a saga that has changed since it was read, that has a
-- request, or that another transaction has locked. So it never waits, and takes part in no deadlock.
create function saga_change_timers(ids uuid[], read_revisions bigint[], progresses text[], dues timestamptz[]) returns int
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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

-- Returns the queues with a message that is due within a time. Rows that are due before from_due are skipped, as in
-- unhandled_due. with_behind adds the queues with messages that wait for others, which unhandled_promote must check.
create function unhandled_due_queues(of_queues text[], from_due timestamptz, within_ms bigint, with_behind boolean)
    returns table (looked_at timestamptz, queues text[])
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
declare
    -- Variables, as in unhandled_due.
    no constant boolean := false;
    yes constant boolean := true;
    by_now constant timestamptz := clock_timestamp();
    soon constant timestamptz := by_now + within_ms * interval '1 ms';
begin
    return query
    select by_now, array(
        select q from unnest(of_queues) q
         -- Not "exists": the order makes the planner take the right index, even while the table is small.
         where (select u.due_at from unhandled u
                 where u.queue = q and u.state = 'RETRY' and (u.attempts > u.ended) = no and u.due_at >= from_due
                 order by u.due_at limit 1) <= soon
            or (select u.due_at from unhandled u
                 where u.queue = q and u.state = 'RETRY' and (u.attempts > u.ended) = yes and u.due_at >= from_due
                 order by u.due_at limit 1) <= soon
            or with_behind and (select u.id from unhandled u
                                 where u.queue = q and u.state = 'BEHIND' order by u.subject, u.id limit 1) is not null);
end $$;

-- Roles that got their rights by "grant on all tables" have none on new objects. They get those of the leases
-- and of outbox_remove.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on outbox_floor to %s', a.privilege_type,
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'outbox_lane'::regclass
        union
        select format('grant execute on function outbox_claim_new, outbox_origin, outbox_store_floors, outbox_floors, '
                      'outbox_take_floors, outbox_count_above_floors, store_fail, inbox_lookup_all, saga_lock_free, '
                      'saga_timers, saga_waiting_commands, saga_change_timers, unhandled_due_queues to %s',
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_proc p, aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) a
         where p.oid = 'outbox_remove(text, smallint[], bigint[], bigint[])'::regprocedure
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 20';
