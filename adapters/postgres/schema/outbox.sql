-- The outbox, and the lanes of its relays.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- Messages that are committed, and that the broker has not confirmed yet.
create table outbox (
    lane           smallint not null,
    -- Rises within the lane. Each lane has its own sequence.
    id             bigint not null,
    created_at     timestamptz not null default clock_timestamp(),
    -- Null: the message has no order.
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
    body           bytea storage external not null,
    -- Set while the row is held: the next attempt, or 'infinity' while it waits for another row or a person.
    held_until     timestamptz,
    reason         text,
    attempts       smallint not null default 0,
    -- Set when the relay has given the row up. Such a row does not block its subject.
    given_up_at    timestamptz,
    ticket         bigint,
    reserved_until timestamptz,
    headers        json,
    unlinked_in    xid8,
    has_new_id     boolean,
    TRIGGER DEFERRABLE INITIALLY DEFERRED,
    PRIMARY KEY (lane, id)
) with (
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 5000,
    autovacuum_vacuum_insert_scale_factor = 0,
    autovacuum_vacuum_insert_threshold = 50000,
    autovacuum_analyze_scale_factor = 0,
    autovacuum_analyze_threshold = 50000,
    autovacuum_vacuum_cost_delay = 0
);

-- Finds a saga's command that waits in the outbox. The index omits events, which can be many.
CREATE INDEX outbox_command ON outbox (message_id, source) WHERE must_route;

-- Finds held rows that are due.
CREATE INDEX outbox_due ON outbox ((lane + 0), held_until, id) WHERE held_until IS NOT NULL;

-- Finds rows that wait for a person.
CREATE INDEX outbox_given_up ON outbox (given_up_at) WHERE given_up_at IS NOT NULL;

-- Finds the first held rows of a subject. The primary key also has entries of deleted rows; "lane + 0" keeps the
-- planner from using it.
CREATE INDEX outbox_held ON outbox ((lane + 0), subject, id) WHERE held_until IS NOT NULL AND given_up_at IS NULL;

-- Finds the next and the last attempt for an obstacle. The index omits the lane: with it, the planner might use
-- outbox_due and read all held rows of the lane.
CREATE INDEX outbox_tried ON outbox (outbox_obstacle(lane, exchange, routing_key, reason), held_until)
        WHERE held_until < 'infinity'::timestamptz;

-- Finds the rows that a transaction must link.
CREATE INDEX outbox_unlinked ON outbox (unlinked_in) WHERE unlinked_in IS NOT NULL;

CREATE CONSTRAINT TRIGGER outbox_link_at_commit AFTER INSERT ON outbox DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.unlinked_in = pg_current_xact_id()) EXECUTE FUNCTION outbox_link_at_commit();

CREATE TRIGGER archive_copy AFTER DELETE ON outbox REFERENCING OLD TABLE AS deleted_rows FOR EACH STATEMENT EXECUTE FUNCTION archive_copy();

-- The floor of each lane: it has no row up to this id, and none can appear there. The next owner of the lane starts
-- above it, and so skips the deleted rows that an old snapshot keeps. Anybody may empty this table.
create table outbox_floor (
    lane   smallint not null,
    id     bigint not null,
    -- The lease of the last owner that has stored or used this floor.
    epoch  bigint not null,
    -- From outbox_origin.
    origin text not null,
    PRIMARY KEY (lane)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- The lease of each lane. Its owner publishes the lane's rows until expires_at (database time). Each new lease has a
-- higher epoch.
create table outbox_lane (
    lane       smallint not null,
    owner      text,
    epoch      bigint not null default 0,
    expires_at timestamptz not null default '-infinity'::timestamptz,
    PRIMARY KEY (lane)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- The link of each recent event, in case its id is published again.
create table outbox_link (
    message_id text not null,
    -- A hash of source, subject, exchange and routing key.
    scope      bigint not null,
    expires_at timestamptz not null,
    link       text not null,
    PRIMARY KEY (message_id, scope)
) with (
    autovacuum_vacuum_cost_delay = 0
);

-- Finds old rows to delete.
CREATE INDEX outbox_link_expires_at ON outbox_link (expires_at);

-- Running instances. Each counts them to compute its share of the lanes.
create table outbox_relay (
    owner      text not null,
    expires_at timestamptz not null,
    is_behind  boolean not null,
    PRIMARY KEY (owner)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- The link of each subject's last event. Its row is also the subject's lock.
create table outbox_subject (
    source  text not null,
    subject text not null,
    -- The value of the header. Empty while the row only locks a new subject.
    link    text not null,
    -- A day, so that most updates leave the indexes alone.
    used_on date not null default CURRENT_DATE,
    PRIMARY KEY (source, subject)
) with (
    fillfactor = 70,
    autovacuum_vacuum_cost_delay = 0
);

-- Finds old rows to delete.
CREATE INDEX outbox_subject_used_on ON outbox_subject (used_on);

create sequence outbox_id_0 increment 1 cache 1; -- and 63 more with other numbers

-- Returns the next rows to publish, from lanes that this owner still holds. A fenced owner gets no rows.
--
-- New rows are read from the position where the relay stopped. This skips deleted rows, which stay in the index while
-- an old snapshot is open.
--
-- The result always includes the limits of its snapshot, even without rows. pg_snapshot_xmax is only above all
-- transactions that have ended. With its age added, it is above all transactions that have begun.
--
-- Lanes take turns, so a long backlog in one lane leaves room for the others. Each lane is first read up to four times
-- its share of the limit, and further only if others leave room. Held rows use at most half of the byte limit.
--
-- This is a function because PostgreSQL then keeps its plan, which is expensive to make.
create function outbox_claim(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[],
        sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint)
    returns TABLE(xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint,
        subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text,
        "time" timestamptz, media_type text, correlation_id text, traceparent text, tracestate text, body bytea,
        headers json, held boolean, attempts smallint, age_ms bigint, behind bigint)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
#variable_conflict use_column
declare
    lane_limit int := least(row_limit, 4 * row_limit / greatest(1, cardinality(lanes)) + 1);
    due_limit bigint := (byte_limit + 1) / 2;
begin
    return query
    with mine as materialized (
        select p.lane, p.after, p.ord, p.sweep_after, p.sweep_to
          from unnest(lanes, epochs, afters, sweep_afters, sweep_tos) with ordinality p(lane, epoch, after, sweep_after, sweep_to, ord)
          join outbox_lane l on l.lane = p.lane and l.epoch = p.epoch
         where l.owner = me and l.expires_at > clock_timestamp()),
    swept as materialized (
        select o.lane, o.id
          from mine m
         cross join lateral (select o.lane, o.id from outbox o
                              where m.sweep_to > 0 and o.lane = m.lane and o.id > m.sweep_after and o.id <= m.sweep_to
                                and o.held_until is null
                              order by o.id limit row_limit) o
         limit row_limit),
    wanted as (
        select a.lane, a.id from unnest(wanted_lanes, wanted_ids) a(lane, id) join mine m on m.lane = a.lane
        union
        select lane, id from swept),
    due as (
        select d.*, row_number() over (partition by d.lane order by d.id) as rank
          from (select m.ord, o.lane, o.id from mine m
                 cross join lateral (select o.lane, o.id from outbox o
                                      where o.lane + 0 = m.lane and o.held_until <= now()
                                      order by o.lane + 0, o.held_until, o.id limit lane_limit) o) d
         order by rank, d.ord limit row_limit),
    -- No new rows after an incomplete sweep: it may have missed rows that must leave first.
    fresh_share as materialized (
        select f.*, row_number() over (partition by f.lane order by f.id) as rank
          from (select m.ord, o.lane, o.id from mine m
                 cross join lateral (select o.lane, o.id from outbox o
                                      where o.lane = m.lane and o.id > m.after and o.held_until is null
                                      order by o.id limit lane_limit) o
                 where (select count(*) from swept) < row_limit) f),
    -- Uses the rest of the limit for lanes that have more rows.
    fresh_rest as (
        select l.ord, o.lane, o.id, lane_limit + row_number() over (partition by o.lane order by o.id) as rank
          from (select lane, ord, max(id) as last, count(*) as rows from fresh_share group by lane, ord) l
         cross join lateral (select o.lane, o.id from outbox o
                              where o.lane = l.lane and o.id > l.last and o.held_until is null
                              order by o.id limit row_limit - (select count(*) from fresh_share)) o
         where l.rows = lane_limit and (select count(*) from fresh_share) < row_limit),
    fresh as (
        select f.* from (select ord, lane, id, rank from fresh_share
                         union all select ord, lane, id, rank from fresh_rest) f
         order by f.rank, f.ord limit row_limit),
    candidate as (
        select 0 as part, rank, ord, lane, id from due
        union all
        select 1, 0, 0, lane, id from wanted
        union all
        select 2, rank, ord, lane, id from fresh),
    measured as (
        select c.part, c.rank, c.ord, o.*, octet_length(o.body) as size,
               sum(octet_length(o.body)) over (partition by c.part = 0 order by c.part, c.rank, c.ord, o.lane, o.id) as total,
               coalesce(sum(octet_length(o.body)) filter (where c.part = 0) over (), 0) as due_bytes,
               count(*) filter (where c.part = 1) over () as wanted
          from candidate c
         -- "offset 0" makes the planner look up each candidate instead of reading all rows.
         cross join lateral (select o.* from outbox o
                              where o.lane = c.lane and o.id = c.id and (c.part = 0 or o.held_until is null) offset 0) o)
    select pg_snapshot_xmin(s.snapshot)::text::bigint, pg_snapshot_xmax(s.snapshot)::text::bigint + age(pg_snapshot_xmax(s.snapshot)::xid),
           (select count(*) from swept), m.wanted, m.part, m.lane, m.id, m.subject, m.must_route, m.exchange, m.routing_key,
               m.message_id, m.source, m.type, m.time, m.media_type, m.correlation_id, m.traceparent, m.tracestate, m.body,
               m.headers, m.held_until is not null, m.attempts,
               (extract(epoch from clock_timestamp() - m.created_at) * 1000)::bigint,
           case when m.subject is not null then
               (select h.id from outbox h
                 where h.lane + 0 = m.lane and h.subject = m.subject and h.id < m.id and h.held_until is not null
                   and h.given_up_at is null
                 order by h.lane + 0 desc, h.subject desc, h.id desc limit 1)
           end
      from (select pg_current_snapshot() as snapshot) s
      left join measured m
        on m.total - m.size < case when m.part = 0 then due_limit else byte_limit - least(m.due_bytes, due_limit) end
     order by m.part, m.rank, m.ord, m.lane, m.id;
end $$;

-- Answers as outbox_claim does, with a small plan for the usual case: no row is held, no range is searched, and an equal
-- share of the limits suits each lane. It leaves all other cases to outbox_claim.
--
-- The lease of a lane is searched backwards. An old snapshot keeps each version of it, and the newest is usually last.
create function outbox_claim_new(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[],
        sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint)
    returns TABLE(xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint,
        subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text,
        "time" timestamptz, media_type text, correlation_id text, traceparent text, tracestate text, body bytea,
        headers json, held boolean, attempts smallint, age_ms bigint, behind bigint)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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
               t.routing_key, t.message_id, t.source, t.type, t.time, t.media_type, t.correlation_id, t.traceparent,
               t.tracestate, t.body, t.headers, false, t.attempts,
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

-- Counts waiting rows up to a bound, and skips the deleted rows below the floors. Returns null if there are no floors.
create function outbox_count_above_floors(server bigint, bound bigint)
    returns bigint
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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

-- Returns the reservations of those rows that exist. "number" counts the arguments from 1.
create function outbox_find(lanes smallint[], ids bigint[])
    returns TABLE(number integer, ticket bigint, is_reserved boolean)
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
begin
    return query
    select k.number::int, o.ticket, o.reserved_until > clock_timestamp()
      from unnest(lanes, ids) with ordinality k(lane, id, number)
     cross join lateral (select o.ticket, o.reserved_until from outbox o where o.lane = k.lane and o.id = k.id offset 0) o;
end $$;

-- Returns the floors that are worth using, and that nothing speaks against. Without a floor a lane is read from its
-- lowest id, which is always right.
--
-- A floor counts only if each owner since has known of it. "setval" leaves no trace in the origin. After it, the sequence
-- is below the floor, or it has drawn the ids at the start of the lane or just below the floor again.
create function outbox_floors(server bigint)
    returns TABLE(lane smallint, id bigint, epoch bigint, owner text)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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

-- Makes held rows due when rows before them have left or were given up. It frees twice as many rows as have left: the
-- next ones of each subject, and the next ones with the same obstacle. So the backlog of a solved problem drains ever
-- faster, and a lasting problem costs few attempts. Rows that somebody has locked are skipped.
create function outbox_free(lanes smallint[], subjects text[], obstacles bigint[])
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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

-- Makes rows due that wait for a missing row, which somebody has deleted by hand. These are the first row with an
-- obstacle, if it is not due within a minute, and the first row of a subject, if it waits behind another.
--
-- Goes through each lane by obstacle, then by subject. Checks up to look_limit of them from the given place on, and
-- returns the place where it stopped; no row after the last one.
create function outbox_free_stranded(me text, from_lane integer, from_obstacle bigint, from_subject text,
        look_limit integer)
    returns TABLE(lane integer, obstacle bigint, subject text)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_variable
declare
    after_all bigint; -- above all obstacles of the lane
    looked int := 0;
    first record;
begin
    obstacle := from_obstacle;
    subject := from_subject;
    for lane in
        select l.lane from outbox_lane l
         where l.owner = me and l.expires_at > clock_timestamp() and l.lane >= from_lane order by l.lane
    loop
        after_all := (lane::bigint << 32) + 2147483648;
        if lane > from_lane then
            obstacle := after_all - 4294967297;
            subject := '';
        end if;
        while looked < look_limit loop
            if obstacle < after_all then
                select h.id, outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason) as obstacle,
                       h.held_until > now() + interval '1 minute' as stranded into first
                  from outbox h
                 where outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason) > obstacle
                   and outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason) < after_all
                   and h.held_until < 'infinity'
                 order by outbox_obstacle(h.lane, h.exchange, h.routing_key, h.reason), h.held_until limit 1;
                obstacle := coalesce(first.obstacle, after_all);
            else
                select h.id, h.subject, h.held_until = 'infinity' as stranded into first
                  from outbox h
                 where h.lane + 0 = lane and h.subject > subject and h.held_until is not null and h.given_up_at is null
                 order by h.lane + 0, h.subject, h.id limit 1;
                exit when not found;
                subject := first.subject;
            end if;
            if first.stranded then
                update outbox o set held_until = now()
                 where o.lane = lane
                   and o.id = (select l.id from outbox l where l.lane = lane and l.id = first.id for update skip locked);
            end if;
            looked := looked + 1;
        end loop;
        if looked >= look_limit then
            return next;
            return;
        end if;
    end loop;
end $$;

-- Holds rows that cannot be published now. A row with a delay (in milliseconds) is tried again. A row without one waits
-- behind another row of its subject, or for a person.
--
-- Rows with the same obstacle are tried one after the other, a minute apart. So more rows do not mean more attempts,
-- and yet each row has its turn. A held row that somebody has locked is skipped and stays due.
create function outbox_hold(me text, lanes smallint[], ids bigint[], delays bigint[], for_a_person boolean[],
        reasons text[])
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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

-- Returns whether a new row may be sent from memory: all waiting rows of its subject must be earlier ones of the same
-- sender. A row without a subject leads the followers that name its id.
--
-- It says no if the lane is too far above its floor, or if its snapshot or its role could hide a row. A floor counts
-- only on the server and with the sequence for which it was stored. A row below it shows that the sequence was set back.
-- As in outbox_floors, the search skips the start of the lane only while deleted rows are many.
create function outbox_is_next(server bigint, of_lane smallint, counter regclass, of_subject text, first_ticket bigint,
        own_ticket bigint)
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    floor_id bigint;
    from_id bigint;
begin
    if of_subject is null then
        return true;
    end if;
    if current_setting('transaction_isolation') not like 'read %' or not has_table_privilege('outbox'::regclass, 'select')
       or not has_table_privilege('outbox_floor'::regclass, 'select') then
        return false;
    end if;
    select case when f.origin = concat_ws(' ', server, pg_relation_filenode('outbox'), pg_relation_filenode(counter))
                then f.id end into floor_id
      from outbox_floor f where f.lane between of_lane and of_lane order by f.lane desc limit 1;
    floor_id := coalesce(floor_id, 0);
    if coalesce(pg_sequence_last_value(counter), 0) - floor_id not between 0 and 1000 then
        return false;
    end if;
    from_id := case when pg_stat_get_dead_tuples('outbox'::regclass) < 10000 then 0 else floor_id - 8 end;
    perform from outbox o
      where o.lane = of_lane and o.id > from_id
        and (o.id <= floor_id or (coalesce(o.subject, 'tidings:after:' || o.message_id) = of_subject
                                  and (o.reserved_until is null or o.ticket not between first_ticket and own_ticket)))
      order by o.id desc limit 1;
    return not found;
end $$;

-- Links all rows of a transaction whose commit Tidings does not see. The trigger of its first row does the work.
--
-- If another transaction has committed a later row of the subject meanwhile, the rows get new ids. So the events leave
-- in the order of their links.
create function outbox_link_at_commit()
    returns trigger
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    own record;
begin
    perform from outbox o where o.lane = new.lane and o.id = new.id and o.unlinked_in is not null;
    if not found then
        return null;
    end if;
    perform outbox_lock_subjects(array_agg(o.source), array_agg(o.subject))
       from outbox o where o.unlinked_in = new.unlinked_in;
    for own in
        with unlinked as materialized (
            select o.ctid as place, o.lane, o.id, o.source, o.subject, o.message_id, o.exchange, o.routing_key, o.has_new_id
              from outbox o where o.unlinked_in = new.unlinked_in)
        select u.*, u.subject in (
                   select later.subject
                     from (select lane, min(id) as id from unlinked group by lane) first
                    cross join lateral (select o.subject from outbox o
                                         where o.lane = first.lane and o.id > first.id
                                           and o.headers ->> 'tidings-link' is not null offset 0) later) as is_overtaken
          from unlinked u order by u.lane, u.id
    loop
        update outbox o
           set unlinked_in = null,
               id = case when own.is_overtaken then nextval(('outbox_id_' || o.lane)::regclass) else o.id end,
               headers = outbox_linked_headers(o.headers,
                   outbox_link_event(own.source, own.subject, own.message_id, own.exchange, own.routing_key, own.has_new_id))
         where o.ctid = own.place;
    end loop;
    return null;
end $$;

-- Locks a subject, and returns the link of its next event. An id that is published again gets its first link, and
-- leaves the subject alone. Otherwise a follower would take the first copy for its predecessor. Most ids are new, and
-- are never published again, so they are kept only for an hour.
create function outbox_link_event(of_source text, of_subject text, of_id text, of_exchange text, of_key text,
        is_new_id boolean)
    returns text
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    head constant text := outbox_link_word(of_subject) || ' ';
    route constant text := ' ' || outbox_link_word(of_exchange) || ' ' || outbox_link_word(of_key);
    own constant text := ' ' || outbox_link_word(of_id) || route;
    own_scope constant bigint := hashtextextended(of_source || ' ' || head || route, 0);
    made text;
begin
    -- The events that this transaction has published through a join come first.
    if pg_trigger_depth() = 0 and exists (select from outbox o where o.unlinked_in = pg_current_xact_id()) then
        set constraints outbox_link_at_commit immediate;
    end if;
    if not is_new_id then
        perform outbox_lock_subjects(array[of_source], array[of_subject]);
        select l.link into made from outbox_link l where l.message_id = of_id and l.scope = own_scope;
        if found then
            return made;
        end if;
    end if;
    insert into outbox_subject as l (source, subject, link)
    values (of_source, of_subject, head || outbox_link_stamp('') || own)
        on conflict (source, subject) do update
       set link = head || outbox_link_stamp(l.link) || own || outbox_link_kept(l.link), used_on = current_date
    returning l.link into made;
    insert into outbox_link (message_id, scope, expires_at, link)
    values (of_id, own_scope, now() + case when is_new_id then interval '1 hour' else interval '8 days' end, made);
    return made;
end $$;

-- A link has the subject, and then four words for each event, the newest first. They are stamp, id, exchange and routing
-- key. Returns the words that the next link keeps: the last event of the newest 16 routes.
create function outbox_link_kept(last_link text)
    returns text
    language plpgsql immutable
as $$
declare
    words constant text[] := string_to_array(last_link, ' ');
    kept text := '';
    routes int := 0;
begin
    for i in 2..cardinality(words) by 4 loop
        continue when i > 2 and words[i + 2] = words[4] and words[i + 3] = words[5];
        kept := kept || ' ' || words[i] || ' ' || words[i + 1] || ' ' || words[i + 2] || ' ' || words[i + 3];
        routes := routes + 1;
        exit when routes = 16;
    end loop;
    return kept;
end $$;

-- Returns the stamp of a subject's next event.
create function outbox_link_stamp(last_link text)
    returns text
    language sql
as $$
    select greatest((date_part('epoch', clock_timestamp()) * 1000000)::bigint,
                    nullif(split_part(last_link, ' ', 2), '')::bigint + 1)::text
$$;

-- Returns a text as one word of a link.
create function outbox_link_word(value text)
    returns text
    language sql immutable
as $$
    select replace(replace(value, '%', '%25'), ' ', '%20')
$$;

-- Returns the headers of a row with its link.
create function outbox_linked_headers(headers json, link text)
    returns json
    language sql stable
as $$
    select case when headers is null then json_build_object('tidings-link', link)
                else (headers::jsonb || jsonb_build_object('tidings-link', link))::json end
$$;

-- Deletes up to 10,000 expired links, and as many subjects that have had no event for a week. Returns their number.
create function outbox_links_forget()
    returns integer
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    links int;
    subjects int;
begin
    delete from outbox_link where ctid = any(array(
        select l.ctid from outbox_link l where l.expires_at < now() limit 10000 for update skip locked));
    get diagnostics links = row_count;
    delete from outbox_subject where ctid = any(array(
        select s.ctid from outbox_subject s where s.used_on < current_date - 8 limit 10000 for update skip locked));
    get diagnostics subjects = row_count;
    return links + subjects;
end $$;

-- Locks subjects until the transaction ends. All transactions lock in one order, so they cannot deadlock here.
create function outbox_lock_subjects(sources text[], subjects text[])
    returns void
    language plpgsql
    set search_path = tidings
as $$
begin
    insert into outbox_subject as l (source, subject, link)
    select distinct s.source, s.subject, '' from unnest(sources, subjects) s (source, subject) order by 1, 2
        on conflict (source, subject) do update set link = l.link where false;
end $$;

-- Returns one number for all rows of a lane that fail for the same cause: same route and same reason, apart from
-- digits. When one of them can be published, the others probably can, too. The numbers of a lane are within 2^31 of
-- lane * 2^32.
create function outbox_obstacle(lane smallint, exchange text, routing_key text, reason text)
    returns bigint
    language sql immutable
as $$
    select (lane::bigint << 32)
           + hashtext(exchange || ' ' || routing_key || ' ' || translate(coalesce(reason, ''), '0123456789', ''))
$$;

-- Names the run of the server, and the files of the table and of a lane's sequence. A failover, a restore, "truncate"
-- and "alter sequence … restart" each change the result.
create function outbox_origin(server bigint, lane smallint)
    returns text
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
begin
    return concat_ws(' ', server, pg_relation_filenode('outbox'), pg_relation_filenode(('outbox_id_' || lane)::regclass));
end $$;

-- Deletes confirmed rows, and makes held rows due that waited for them. The epoch proves that the owner has not lost
-- the lane since it claimed the rows. Leases are searched backwards, as in outbox_claim_new.
--
-- Its commit must wait for the disk. After a crash, a deleted row could otherwise reappear below the relay's position
-- and stay there.
create function outbox_remove(me text, lanes smallint[], ids bigint[], epochs bigint[])
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
declare
    mine smallint[];
    removed int;
    held_lanes smallint[];
    subjects text[];
    obstacles bigint[];
begin
    perform set_config('tidings.sent', 'on', true);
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

-- Deletes a sender's first rows, releases the next ones, and extends the rest. Held rows belong to the relay, and
-- locked ones are left to it.
--
-- It does not wait for the disk. A crash brings rows back, and each relay then reads its lanes again.
create function outbox_settle(lanes smallint[], ids bigint[], tickets bigint[], confirmed integer, released integer,
        lasts_ms bigint)
    returns void
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    places tid[];
begin
    perform set_config('synchronous_commit', 'off', true), set_config('tidings.sent', 'on', true);
    places := array(select (select o.ctid from outbox o
                             where o.lane = k.lane and o.id = k.id and o.ticket = k.ticket and o.held_until is null
                               for update skip locked)
                      from unnest(lanes, ids, tickets) k(lane, id, ticket));
    delete from outbox o where o.ctid = any(places[:confirmed]);
    if cardinality(places) > confirmed then
        update outbox o set reserved_until = null where o.ctid = any(places[confirmed + 1:confirmed + released]);
        update outbox o set reserved_until = clock_timestamp() + lasts_ms * interval '1 ms'
         where o.ctid = any(places[confirmed + released + 1:]) and o.reserved_until > clock_timestamp();
    end if;
end $$;

-- Stores floors of lanes that this owner still holds. A floor stays below the held rows of its lane, because a person
-- may free them. A lane with too many of them to read gets no floor.
create function outbox_store_floors(me text, server bigint, lanes smallint[], epochs bigint[], ids bigint[])
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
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

-- Returns the floors of lanes that this owner has just taken, and keeps them valid for the owner after it.
create function outbox_take_floors(me text, server bigint, lanes smallint[])
    returns TABLE(lane smallint, epoch bigint, id bigint)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
begin
    return query
    update outbox_floor f set epoch = v.epoch
      from outbox_floors(server) v
     where v.owner = me and v.lane = any(lanes) and f.lane = v.lane and f.id = v.id
    returning f.lane, f.epoch, f.id;
end $$;
