-- Functions for health checks and metrics.

-- These indexes find stuck and failing sagas. Health checks run all the time, so they must not read the table.
create index saga_stuck on saga (name) where status = 'STUCK';
create index saga_failing on saga (name) where failures >= 3;

-- Counts the work that waits for a person: sagas that are stuck or keep failing, dead letters, and outbox rows that the
-- relay cannot publish. It counts each kind up to a bound, and omits rows that only wait behind others.
create function needs_attention(bound int) returns table (kind text, what text, why text, rows bigint)
    language sql stable set search_path from current as $$
    select 'saga', s.name, '', count(*)
      from (select name from saga where status = 'STUCK' limit bound) s group by s.name
    union all
    select 'failing', s.name, '', count(*)
      from (select name from saga where failures >= 3 limit bound) s group by s.name
    union all
    select 'dead', d.queue, '', count(*)
      from (select queue from unhandled where state = 'DEAD' limit bound) d group by d.queue
    union all
    select 'held', h.type, coalesce(h.reason, ''), count(*)
      from ((select type, reason from outbox where held_until < 'infinity'
              order by outbox_obstacle(lane, exchange, routing_key, reason), held_until limit bound)
             union all
            (select type, reason from outbox where given_up_at is not null order by given_up_at limit bound)) h
     group by h.type, h.reason
$$;

-- Returns the backlog of each place: the number of rows, up to a bound, and the age of the oldest one in milliseconds.
-- Names of queues and sagas come from indexes, one look-up each, so the cost does not grow with the tables. A failed
-- message has waited since its publication, or since its arrival if its publisher gave no time ('epoch').
create function backlogs(bound int) returns table (place text, name text, rows bigint, waited bigint)
    language sql stable set search_path from current as $$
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
    sagas as (
        (select name, version from saga where due_at is not null order by name, version limit 1)
        union all
        select n.name, n.version
          from sagas s
         cross join lateral (select name, version from saga
                              where due_at is not null and (name, version) > (s.name, s.version)
                              order by name, version limit 1) n),
    active as (
        (select name, version from saga where status in ('RUNNING', 'COMPENSATING', 'STUCK') order by name, version limit 1)
        union all
        select n.name, n.version
          from active a
         cross join lateral (select name, version from saga
                              where status in ('RUNNING', 'COMPENSATING', 'STUCK') and (name, version) > (a.name, a.version)
                              order by name, version limit 1) n),
    waiting (place, name, since) as (
        select 'SCHEDULED', '', s.due_at
          from (select due_at from scheduled where due_at < now() order by due_at limit bound) s
        union all
        select 'RETRIES', r.queue, u.since
          from retrying r
         cross join lateral (select least(nullif(time, 'epoch'), came_at) as since
                               from unhandled where state = 'RETRY' and queue = r.queue limit bound) u
        union all
        select 'BLOCKED', b.queue, u.since
          from blocked b
         cross join lateral (select least(nullif(time, 'epoch'), came_at) as since
                               from unhandled where state = 'BEHIND' and queue = b.queue limit bound) u
        union all
        select 'DEAD_LETTERS', d.queue, d.last_failure
          from (select queue, last_failure from unhandled where state = 'DEAD' order by id limit bound) d
        union all
        select 'SAGAS', s.name, s.due_at
          from sagas
         cross join lateral (select name, due_at from saga
                              where name = sagas.name and version = sagas.version and due_at < now()
                              order by due_at limit bound) s
        union all
        select 'STUCK_SAGAS', s.name, s.changed_at
          from (select name, changed_at from saga where status = 'STUCK' limit bound) s)
    select 'OUTBOX', '', o.rows, (extract(epoch from now() - f.since) * 1000)::bigint
      from (select count(*) as rows from (select 1 from outbox where given_up_at is null limit bound) o) o
     cross join (select min(r.created_at) as since
                   from outbox_lane l
                  cross join lateral (select created_at from outbox
                                       where lane = l.lane and given_up_at is null order by id limit 1) r) f
     where o.rows > 0
    union all
    select 'ACTIVE_SAGAS', a.name, sum(c.rows)::bigint, (extract(epoch from now() - min(f.begun_at)) * 1000)::bigint
      from active a
     cross join lateral (select count(*) as rows
                           from (select 1 from saga
                                  where name = a.name and version = a.version
                                    and status in ('RUNNING', 'COMPENSATING', 'STUCK') limit bound) s) c
     -- Ids rise, so the first is the oldest.
     cross join lateral (select begun_at from saga
                          where name = a.name and version = a.version and status in ('RUNNING', 'COMPENSATING', 'STUCK')
                          order by id limit 1) f
     group by a.name
    union all
    select place, name, count(*), (extract(epoch from now() - min(since)) * 1000)::bigint from waiting group by place, name
$$;

create or replace function store_version() returns int language sql immutable as 'select 6';
