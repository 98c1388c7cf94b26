-- Plans that stay good with misleading statistics, and a check for the client of a projection.

-- An outbox is often empty when it is analyzed. For a join on "o.lane = d.lane", the planner may then read the whole
-- primary key, and compare each row of a later backlog with each row of the batch. It considers that scan only because
-- its order suits a merge join. "o.lane = any(array[d.lane])" means the same, and leaves only the look-up.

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
         where d.lane = any(mine) and o.lane = any(array[d.lane]) and o.id = d.id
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

-- Makes held rows due when rows before them have left or were given up. It frees twice as many rows as have left: the
-- next ones of each subject, and the next ones with the same obstacle. So the backlog of a solved problem drains ever
-- faster, and a lasting problem costs few attempts. Rows that somebody has locked are skipped.
create or replace function outbox_free(lanes smallint[], subjects text[], obstacles bigint[]) returns void
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    update outbox o set held_until = now()
      from (select h.lane, h.id
              from (select g.lane, g.subject, least(2 * count(*), 500) as count
                      from unnest(lanes, subjects) g(lane, subject) where g.subject is not null group by g.lane, g.subject) s
             cross join lateral (select h.lane, h.id, h.held_until from outbox h
                                  where h.lane + 0 = s.lane and h.subject = s.subject and h.held_until is not null
                                    and h.given_up_at is null
                                  order by h.lane + 0, h.subject, h.id limit s.count) h
             where h.held_until > now()
             union
            select h.lane, h.id
              from (select g.obstacle, least(2 * count(*), 500) as count
                      from unnest(obstacles) g(obstacle) group by g.obstacle) r
             cross join lateral (select h.lane, h.id from outbox h
                                  where outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason) = r.obstacle
                                    and h.held_until > now() and h.held_until < 'infinity'
                                  order by outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason), h.held_until
                                  limit r.count) h) next
     cross join lateral (select l.lane, l.id from outbox l where l.lane = next.lane and l.id = next.id for update skip locked) free
     where o.lane = any(array[free.lane]) and o.id = free.id;
end $$;

-- Holds rows that cannot be published now. A row with a delay (in milliseconds) is tried again. A row without one waits
-- behind another row of its subject, or for a person.
--
-- Rows with the same obstacle are tried one after the other, a minute apart. So more rows do not mean more attempts,
-- and yet each row has its turn. A held row that somebody has locked is skipped and stays due.
create or replace function outbox_hold(
    me text, lanes smallint[], ids bigint[], delays bigint[], for_a_person boolean[], reasons text[]) returns void
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
declare
    by_now constant timestamptz := clock_timestamp();
    given_up_lanes smallint[];
    subjects text[];
    obstacles bigint[];
begin
    with free as materialized (
        select o.lane, o.id
          from unnest(lanes, ids) h(lane, id)
         -- coalesce keeps the planner from using an index of held rows instead of the key.
         cross join lateral (select o.lane, o.id from outbox o
                              where o.lane = h.lane and o.id = h.id and coalesce(o.held_until, '-infinity') > '-infinity'
                                for update skip locked) o),
    failed as (
        select h.*, o.obstacle,
               -- Counts rows with the same obstacle. Rows that wait behind others are counted apart.
               row_number() over (partition by o.obstacle, h.delay is null order by h.delay, h.id) as turn
          from unnest(lanes, ids, delays, for_a_person, reasons) h(lane, id, delay, parked, reason)
          join outbox_lane l on l.lane = h.lane and l.owner = me
         cross join lateral (
               -- Other rows wait for the previous reason of a row that is given up.
               select outbox_obstacle(
                          o.lane, o.exchange, o.routing_key, case when h.parked then o.reason else h.reason end) as obstacle
                 from outbox o
                where o.lane = h.lane and o.id = h.id
                  and (o.held_until is null or (o.lane, o.id) in (select f.lane, f.id from free f)) offset 0) o),
    placed as (
        select f.*, max(others.next) over same as next, max(others.last) over same as last
          from failed f
          left join lateral (
               select (select o.held_until from outbox o
                        where outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason) = f.obstacle
                          and o.held_until > by_now and o.held_until < 'infinity'
                        order by outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason), o.held_until
                        limit 1) as next,
                      (select o.held_until from outbox o
                        where outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason) = f.obstacle
                          and o.held_until > by_now and o.held_until < 'infinity'
                        order by outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason) desc, o.held_until desc
                        limit 1) as last) others on f.delay is not null and f.turn = 1
        window same as (partition by f.obstacle)),
    held as (
        update outbox o
           set held_until = case when p.delay is null then 'infinity'
                                 when p.turn > 1 or p.next <= by_now + p.delay * interval '1 ms'
                                 then coalesce(p.last, by_now) + p.turn * interval '1 minute'
                                 else by_now + p.delay * interval '1 ms' end,
               reason = p.reason,
               attempts = case when p.delay is null then o.attempts else least(o.attempts + 1, 30000) end,
               given_up_at = case when p.parked then by_now end
          from placed p
         where o.lane = any(array[p.lane]) and o.id = p.id
        returning o.lane, o.subject, p.obstacle, p.parked)
    select array_agg(h.lane), array_agg(h.subject), array_agg(h.obstacle) into given_up_lanes, subjects, obstacles
      from held h where h.parked;
    if given_up_lanes is not null then
        perform outbox_free(given_up_lanes, subjects, obstacles);
    end if;
end $$;

-- The following functions search the chain of one subject. If one subject has most rows, the planner expects to find any
-- subject soon in the primary key, and reads all of it. "between" keeps the subject in the order, which only
-- unhandled_chain then has.

-- Returns whether later messages of a subject must wait. It searches from the end: an old snapshot may keep many
-- deleted rows at the beginning of the index.
create or replace function unhandled_is_blocked(of_queue text, of_subject text) returns boolean
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return (select u.id from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject
               and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.id desc limit 1) is not null;
end $$;

-- Returns the state of a message that arrives: SEEN (it took effect), WAITING (it is in unhandled), FORGOTTEN (it is
-- too old to tell), BLOCKED (it must wait for its subject) or UNSEEN.
create or replace function inbox_lookup(consumer text, source text, id text, "time" timestamptz, subject text default null) returns text
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
    if exists (select from inbox i
                where i.consumer = inbox_lookup.consumer and i.source = inbox_lookup.source
                  and i.id = inbox_lookup.id and i.time = inbox_lookup.time) then
        return 'SEEN';
    elsif exists (select from unhandled u
                   where u.queue = inbox_lookup.consumer and u.source = inbox_lookup.source
                     and u.message_id = inbox_lookup.id) then
        return 'WAITING';
    elsif "time" > '1970-01-01Z' and "time" < (select forgotten_before from inbox_horizon where singleton) then
        return 'FORGOTTEN';
    -- From the end, as in unhandled_is_blocked.
    elsif inbox_lookup.subject is not null and (
                  select u.id from unhandled u
                   where u.queue = inbox_lookup.consumer and u.subject between inbox_lookup.subject and inbox_lookup.subject
                     and u.blocks and u.state <> 'DISCARDED'
                   order by u.subject desc, u.id desc limit 1) is not null then
        return 'BLOCKED';
    else
        return 'UNSEEN';
    end if;
end $$;

-- Answers as inbox_lookup does, for many messages in their order. Where "searches" is true, it finds a copy whatever
-- its time was, as inbox_knows does. Subqueries with a limit keep the planner from reading a whole table for all messages.
create or replace function inbox_lookup_all(
    consumers text[], sources text[], ids text[], times timestamptz[], subjects text[], searches boolean[]) returns setof text
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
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
                          where u.queue = k.consumer and u.subject between k.subject and k.subject
                            and u.blocks and u.state <> 'DISCARDED'
                          order by u.subject desc, u.id desc limit 1) is not null then 'BLOCKED'
                else 'UNSEEN' end
      from unnest(consumers, sources, ids, times, subjects, seen)
           with ordinality k(consumer, source, id, time, subject, is_seen, ord)
     order by k.ord;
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
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off as $$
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
                    where before.queue = u.queue and before.subject between u.subject and u.subject and before.blocks
                      and before.state <> 'DISCARDED' and before.id < u.id
                    order by before.subject desc, before.id desc limit 1) is null)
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

-- Makes the first message of a subject due, if it waits for others that are gone. The caller must hold lock_subject,
-- and must know that no row up to none_up_to is left. Deleted rows up to there are skipped.
create or replace function unhandled_next(of_queue text, of_subject text, none_up_to bigint) returns void
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
    first_id bigint;
    first_state text;
begin
    select f.id, f.state into first_id, first_state from unhandled f
     where f.queue = of_queue and f.subject between of_subject and of_subject
       and f.blocks and f.state <> 'DISCARDED' and f.id > none_up_to
     order by f.subject, f.id limit 1;
    -- Only by its key, as in unhandled_settle. The subject's lock keeps others from changing a row with the state
    -- BEHIND.
    if first_state = 'BEHIND' then
        update unhandled u set state = 'RETRY', due_at = clock_timestamp(), leads = true where u.id = first_id;
    end if;
end $$;

-- Makes messages due that wait although no message is before them, for example because somebody deleted it by hand. It
-- checks up to subject_limit subjects, and returns the last one; an empty text at the end.
create or replace function unhandled_promote(of_queue text, after_subject text, subject_limit int) returns text
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
    waits record;
    looked_at text := after_subject;
begin
    for i in 1..subject_limit loop
        select u.id, u.subject into waits from unhandled u
         where u.queue = of_queue and u.subject > looked_at and u.state = 'BEHIND'
         order by u.subject, u.id limit 1;
        if not found then
            return '';
        end if;
        looked_at := waits.subject;
        -- A transaction that holds the lock looks for the next message itself.
        if (select before.id from unhandled before
             where before.queue = of_queue and before.subject between looked_at and looked_at and before.blocks
               and before.state <> 'DISCARDED' and before.id < waits.id
             order by before.subject desc, before.id desc limit 1) is null
                and try_lock_subject(of_queue, looked_at) then
            perform unhandled_next(of_queue, looked_at, waits.id - 1);
        end if;
    end loop;
    return looked_at;
end $$;

-- With the statistics of very few rows, a sort looks free. The planner then takes any index, and reads a whole backlog
-- for its first row. So sorts are off in the searches of chains, and in these functions.
alter function unhandled_due(text, timestamptz, timestamptz) set enable_sort = off;
alter function unhandled_due_queues(text[], timestamptz, bigint, boolean) set enable_sort = off;
alter function unhandled_retry_now(text, bigint, text, timestamptz, bigint, int) set enable_sort = off;
alter function unhandled_recall(text, text[], bigint, int) set enable_sort = off;
alter function saga_next(text[], int[], timestamptz, int) set enable_sort = off;
alter function outbox_claim(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], int, bigint)
    set enable_sort = off;
alter function backlogs(int) set enable_sort = off;
alter function troubles(int) set enable_sort = off;

-- Locks a shard for a batch. No row if another owner has it, if a transaction or a comparison has locked it, or if the
-- projection has a newer definition. PostgreSQL ends the session if the client is silent for too long, and a statement
-- if it waits for a lock for too long. The lock timeout is below the statement timeout, so that the error names the
-- lock. Shorter limits of the server stay.
--
-- During a statement, PostgreSQL notices a closed connection only if it checks. Otherwise the statement of a process
-- that has ended would keep the shard.
create or replace function event_projection_hold(of_name text, of_shard int, of_epoch bigint, of_definition int, silence interval)
    returns table ("position" bigint, is_live boolean, halts_at bigint) language plpgsql volatile set search_path from current as $$
#variable_conflict use_column
declare
    statements constant interval := nullif(current_setting('statement_timeout')::interval, interval '0');
    most interval := silence;
    name text;
begin
    foreach name in array array['idle_in_transaction_session_timeout', 'lock_timeout'] loop
        if current_setting(name)::interval not between interval '1 millisecond' and most then
            perform set_config(name, ceil(extract(epoch from most) * 1000)::bigint::text, true);
        end if;
        most := least(silence, statements * 0.8);
    end loop;
    if current_setting('client_connection_check_interval') = '0' then
        begin
            perform set_config('client_connection_check_interval', '1s', true);
        exception when invalid_parameter_value then
            null; -- a server on Windows cannot check
        end;
    end if;
    return query
    select p.position, p.is_live, case when p.halts_until > clock_timestamp() then p.halts_at end
      from event_projection p
     where p.name = of_name and p.shard = of_shard and p.epoch = of_epoch
       and of_definition = (select max(d.number) from event_definition d where d.projection = of_name)
       for update of p skip locked;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 21';
