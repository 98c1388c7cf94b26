-- The relay changes rows by their keys, whatever the statistics say. A projection's statement ends with its client.
--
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
