-- Converts the tables of format 1 (release 5072611) to those of migration 5, and does nothing with any other tables.
-- Format 1 had other scripts under the numbers 1 to 5, and no store_version().
--
-- Flyway runs this file because of its name; Migrations puts it before migration 6. It is one statement, so it takes
-- effect whole or not at all. It changes the tables in place, so their grants, triggers and publications stay.
do $convert$
begin
    if to_regproc(format('%I.inbox_sighting', current_schema())) is null then
        return;
    end if;
    perform pg_advisory_xact_lock(hashtext('migrate tidings ' || current_schema()));
    -- Another instance may have converted them meanwhile. Only a query sees that: to_regproc reads a cache.
    if not exists (select from pg_proc where pronamespace = current_schema()::regnamespace and proname = 'inbox_sighting') then
        return;
    end if;
    perform set_config('lock_timeout', '200ms', true);
    if exists (select from outbox_relay where expires_at > clock_timestamp()) then
        raise lock_not_available using message = format(
            'An instance of release 5072611 still runs on schema %s, and cannot use newer tables. Stop it.',
            current_schema());
    end if;
    lock table outbox, inbox, unhandled, saga in access exclusive mode;

    drop function
        outbox_claim(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], int, bigint),
        outbox_remove(text, smallint[], bigint[], bigint[]),
        inbox_sighting(text, text, text, timestamptz, text), inbox_add_day(date), inbox_forget(timestamptz),
        scheduled_move(int),
        unhandled_alone(text, text), unhandled_alone_at_once(text, text), unhandled_claim(text, boolean, int, bigint),
        unhandled_settle(bigint, bigint), unhandled_next(text, text), unhandled_promote(text, text, int),
        unhandled_discard(bigint, text),
        saga_begin(uuid, text, int, text, text, text, jsonb, text, timestamptz, text, text, text, text),
        saga_change(uuid, bigint, boolean, text, text, jsonb, text, timestamptz, text, text, text, text),
        saga_open(text, text), saga_may_wait(text, text, timestamptz);
    drop index outbox_held, outbox_due, saga_unended;

    alter table outbox add given_up_at timestamptz;
    -- Format 1 counted an attempt each time that such a row had to wait.
    update outbox set attempts = 0 where reason = 'behind an earlier message of its subject';

    create table inbox_untimed (like inbox including defaults including constraints);
    with moved as (delete from inbox_rest where time < '1970-01-01 00:00:00.000001Z' returning *)
    insert into inbox_untimed select * from moved;
    alter table inbox attach partition inbox_untimed for values from (minvalue) to ('1970-01-01 00:00:00.000001Z');

    alter table unhandled add leads boolean not null default false, add awaits_version_since timestamptz;

    -- A saga's progress was text: a line for the saga, then a line for each step. Spaces separate the words, and "-" is
    -- null. A time is in nanoseconds since 1970.
    create function format_1_time(word text) returns text language sql stable as $$
        select to_char(to_timestamp(word::bigint / 1000000000) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.')
               || lpad((word::bigint % 1000000000)::text, 9, '0') || 'Z'
    $$;
    -- A text is URL-encoded, after an apostrophe. jsonb cannot hold the character 0.
    create function format_1_text(word text) returns text language sql stable strict as $$
        select convert_from(coalesce(string_agg(
                   case when part[1] = '%00' then decode('efbfbd', 'hex')
                        when left(part[1], 1) = '%' then decode(substr(part[1], 2), 'hex')
                        else convert_to(translate(part[1], '+', ' '), 'UTF8') end, '' order by place), ''), 'UTF8')
          from regexp_matches(substr(word, 2), '%..|[^%]+', 'g') with ordinality parts(part, place)
    $$;
    create function format_1_progress(progress text) returns jsonb language sql stable as $$
        select jsonb_build_object(
                   'cancelled', saga[1]::boolean, 'deadline', format_1_time(saga[2]),
                   'reason', format_1_text(saga[3]), 'stuck_reason', format_1_text(saga[4]),
                   'steps', (
                   select coalesce(jsonb_agg(jsonb_build_object(
                              'name', step[1], 'phase', step[2], 'commands', step[3]::int, 'unanswered', step[4]::int,
                              'round', step[5]::int, 'uncertain', step[6]::boolean, 'done', step[7]::boolean,
                              'extended', step[8]::boolean,
                              'sent_at', case when step[2] in ('RUNNING', 'COMPENSATING') then format_1_time(step[9]) end,
                              'waiting_for', case when step[2] in ('RUNNING', 'COMPENSATING') then
                                  coalesce(replace(step[10], 'TIMEOUT', 'REMINDER'), 'PERSON') end,
                              'wake_at', format_1_time(step[11])) order by place), '[]')
                     from string_to_table(progress, chr(10)) with ordinality lines(line, place),
                          string_to_array(line, ' ', '-') step
                    where place > 1))
          from string_to_array(split_part(progress, chr(10), 1), ' ', '-') saga
    $$;
    perform set_config('jit', 'off', true);
    alter table saga
        alter progress type jsonb using format_1_progress(progress),
        add failures int not null default 0, add failed_at timestamptz, add failure text;
    alter table saga rename asked to request;
    alter table saga rename asked_why to request_reason;
    alter table saga rename constraint saga_asked_check to saga_request_check;
    drop function format_1_progress, format_1_text, format_1_time;

-- The rest repeats the functions, the view and the new indexes of migrations 1 to 5, because a file that Flyway runs
-- cannot include another. Those files explain them.

create function outbox_obstacle(lane smallint, exchange text, routing_key text, reason text) returns bigint
    language sql immutable as $$
    select (lane::bigint << 32)
           + hashtext(exchange || ' ' || routing_key || ' ' || translate(coalesce(reason, ''), '0123456789', ''))
$$;

create function outbox_claim(
    me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[], sweep_tos bigint[],
    wanted_lanes smallint[], wanted_ids bigint[], row_limit int, byte_limit bigint)
    returns table (
        xmin bigint, xmax bigint, swept bigint, wanted bigint, part int, lane smallint, id bigint, subject text,
        must_route boolean, exchange text, routing_key text, message_id text, source text, type text, "time" timestamptz,
        content_type text, correlation_id text, traceparent text, tracestate text, body bytea, held boolean,
        attempts smallint, age_ms bigint, behind bigint)
    language plpgsql volatile set search_path from current as $$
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
    fresh_share as materialized (
        select f.*, row_number() over (partition by f.lane order by f.id) as rank
          from (select m.ord, o.lane, o.id from mine m
                 cross join lateral (select o.lane, o.id from outbox o
                                      where o.lane = m.lane and o.id > m.after and o.held_until is null
                                      order by o.id limit lane_limit) o
                 where (select count(*) from swept) < row_limit) f),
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
         cross join lateral (select o.* from outbox o
                              where o.lane = c.lane and o.id = c.id and (c.part = 0 or o.held_until is null) offset 0) o)
    select pg_snapshot_xmin(s.snapshot)::text::bigint, pg_snapshot_xmax(s.snapshot)::text::bigint + age(pg_snapshot_xmax(s.snapshot)::xid),
           (select count(*) from swept), m.wanted, m.part, m.lane, m.id, m.subject, m.must_route, m.exchange, m.routing_key,
               m.message_id, m.source, m.type, m.time, m.content_type, m.correlation_id, m.traceparent, m.tracestate, m.body,
               m.held_until is not null, m.attempts,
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

create function outbox_remove(me text, lanes smallint[], ids bigint[], epochs bigint[]) returns int
    language plpgsql volatile set search_path from current as $$
#variable_conflict use_column
declare
    mine smallint[];
    removed int;
    held_lanes smallint[];
    subjects text[];
    obstacles bigint[];
begin
    select array_agg(f.lane) into mine
      from (select l.lane from outbox_lane l
             where l.owner = me and (l.lane, l.epoch) in (select u.lane, u.epoch from unnest(lanes, epochs) u(lane, epoch))
               for share) f;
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

create function outbox_free(lanes smallint[], subjects text[], obstacles bigint[]) returns void
    language plpgsql volatile set search_path from current as $$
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
     where o.lane = free.lane and o.id = free.id;
end $$;

create function outbox_hold(
    me text, lanes smallint[], ids bigint[], delays bigint[], for_a_person boolean[], reasons text[]) returns void
    language plpgsql volatile set search_path from current as $$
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
         cross join lateral (select o.lane, o.id from outbox o
                              where o.lane = h.lane and o.id = h.id and coalesce(o.held_until, '-infinity') > '-infinity'
                                for update skip locked) o),
    failed as (
        select h.*, o.obstacle,
               row_number() over (partition by o.obstacle, h.delay is null order by h.delay, h.id) as turn
          from unnest(lanes, ids, delays, for_a_person, reasons) h(lane, id, delay, parked, reason)
          join outbox_lane l on l.lane = h.lane and l.owner = me
         cross join lateral (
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
         where o.lane = p.lane and o.id = p.id
        returning o.lane, o.subject, p.obstacle, p.parked)
    select array_agg(h.lane), array_agg(h.subject), array_agg(h.obstacle) into given_up_lanes, subjects, obstacles
      from held h where h.parked;
    if given_up_lanes is not null then
        perform outbox_free(given_up_lanes, subjects, obstacles);
    end if;
end $$;

create function outbox_free_stranded(me text, from_lane int, from_obstacle bigint, from_subject text, look_limit int)
    returns table (lane int, obstacle bigint, subject text)
    language plpgsql volatile set search_path from current as $$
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

create function inbox_add_day(day date, wait_ms int default 1000) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    name text := 'inbox_' || to_char(day, 'YYYYMMDD');
    first timestamptz := day::timestamp at time zone 'UTC';
    next timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
    if to_regclass(name) is not null then
        return true;
    end if;
    perform set_config('lock_timeout', wait_ms || 'ms', true);
    lock table only inbox in share row exclusive mode;
    if to_regclass(name) is not null then
        return true;
    end if;
    lock table inbox_rest in access exclusive mode;
    execute format('create table %I (like inbox including defaults including constraints)', name);
    execute format('with moved as (delete from inbox_rest where time >= %L and time < %L returning *)'
                   ' insert into %I select * from moved', first, next, name);
    execute format('alter table inbox attach partition %I for values from (%L) to (%L)', name, first, next);
    return true;
exception when lock_not_available then
    return false;
end $$;

create function inbox_forget(before timestamptz) returns setof text
    language plpgsql volatile set search_path from current as $$
begin
    update inbox_horizon set forgotten_before = before where singleton and forgotten_before < before;
    return query
    select c.relname::text from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'inbox'::regclass and c.relname ~ '^inbox_\d{8}$'
       and to_date(substr(c.relname, 7), 'YYYYMMDD') + 1 <= (before at time zone 'UTC')::date
     order by c.relname;
end $$;

create function inbox_drop_day(name text, wait_ms int default 1000) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    until constant timestamptz := clock_timestamp() + wait_ms * interval '1 ms';
begin
    if name !~ '^inbox_\d{8}$' then
        raise exception '% is not the partition of a day', name;
    end if;
    loop
        begin
            execute format('lock table %I in access exclusive mode nowait', name);
            exit;
        exception when lock_not_available then
            if clock_timestamp() >= until then
                return false;
            end if;
            perform pg_sleep(least(wait_ms / 10000.0, 0.1));
        end;
    end loop;
    perform set_config('lock_timeout', wait_ms || 'ms', true);
    lock table only inbox in access exclusive mode;
    lock table inbox_rest in access exclusive mode;
    execute format('drop table %I', name);
    return true;
exception
    when undefined_table then
        return true;
    when lock_not_available or deadlock_detected then
        return false;
end $$;

create function inbox_forget_rest(retention_ms bigint) returns int
    language plpgsql volatile set search_path from current as $$
declare
    untimed int;
    others int;
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed u where u.handled_at < until;
    get diagnostics untimed = row_count;
    delete from inbox_rest r where r.handled_at < until and r.time < horizon;
    get diagnostics others = row_count;
    return untimed + others;
end $$;

create function scheduled_move(row_limit int, from_due timestamptz default '-infinity')
    returns table (moved int, looked_at timestamptz, next_due timestamptz)
    language plpgsql volatile set search_path from current as $$
#variable_conflict use_column
declare
    count int := 0;
    by_now timestamptz := clock_timestamp();
begin
    if exists (select from scheduled where due_at >= from_due and due_at <= by_now)
            and pg_try_advisory_xact_lock(hashtext('tidings scheduled'), 'scheduled'::regclass::oid::int) then
        perform pg_current_xact_id();
        with due as materialized (
            select s.ctid as place from scheduled s
             where s.due_at >= from_due and s.due_at <= by_now
             order by s.due_at, s.seq limit row_limit for update skip locked),
        gone as (
            delete from scheduled s where s.ctid = any(array(select place from due))
            returning s.*)
        insert into outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                content_type, correlation_id, traceparent, tracestate, body)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.content_type, g.correlation_id, g.traceparent, g.tracestate, g.body
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;

create function scheduled_cancel(of_source text, of_id text) returns boolean
    language plpgsql volatile set search_path from current as $$
begin
    delete from scheduled where source = of_source and message_id = of_id;
    return found;
end $$;

create function lock_subject(queue text, subject text) returns void
    language sql volatile set search_path from current as $$
    select pg_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

create function try_lock_subject(queue text, subject text) returns boolean
    language sql volatile set search_path from current as $$
    select pg_try_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

create function unhandled_is_blocked(of_queue text, of_subject text) returns boolean
    language plpgsql stable set search_path from current as $$
begin
    return (select u.id from unhandled u
             where u.queue = of_queue and u.subject = of_subject and u.blocks and u.state <> 'DISCARDED'
             order by u.id desc limit 1) is not null;
end $$;

create function inbox_lookup(consumer text, source text, id text, "time" timestamptz, subject text default null) returns text
    language plpgsql stable set search_path from current as $$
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
    elsif inbox_lookup.subject is not null and (
                  select u.id from unhandled u
                   where u.queue = inbox_lookup.consumer and u.subject = inbox_lookup.subject
                     and u.blocks and u.state <> 'DISCARDED'
                   order by u.id desc limit 1) is not null then
        return 'BLOCKED';
    else
        return 'UNSEEN';
    end if;
end $$;

create function unhandled_due(of_queue text, from_innocent timestamptz, from_suspect timestamptz)
    returns table (looked_at timestamptz, innocent timestamptz, suspect timestamptz)
    language plpgsql volatile set search_path from current as $$
declare
    no constant boolean := false;
    yes constant boolean := true;
begin
    return query
    select clock_timestamp(),
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = no and u.due_at >= from_innocent
             order by u.due_at limit 1),
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = yes and u.due_at >= from_suspect
             order by u.due_at limit 1);
end $$;

create function unhandled_claim(
    wanted_queue text, is_suspect boolean, row_limit int, lease_ms bigint, from_due timestamptz default '-infinity')
    returns setof unhandled
    language plpgsql volatile set search_path from current as $$
declare
    by_now timestamptz := clock_timestamp();
begin
    return query
    with due as materialized (
        select u.id from unhandled u
         where u.queue = wanted_queue and u.state = 'RETRY' and u.due_at >= from_due and u.due_at <= by_now
           and (u.attempts > u.ended) = is_suspect
           and (u.leads or not u.blocks or (
                   select before.id from unhandled before
                    where before.queue = u.queue and before.subject = u.subject and before.blocks
                      and before.state <> 'DISCARDED' and before.id < u.id
                    order by before.id desc limit 1) is null)
         order by u.due_at
         limit row_limit
         for update of u skip locked)
    update unhandled u
       set due_at = clock_timestamp() + lease_ms * interval '1 ms', claim = u.claim + 1, attempts = u.attempts + 1,
           leads = true
     where u.id = any(array(select id from due))
    returning u.*;
end $$;

create function unhandled_renew(ids bigint[], tokens bigint[], lease_ms bigint) returns void
    language plpgsql volatile set search_path from current as $$
begin
    update unhandled u set due_at = clock_timestamp() + lease_ms * interval '1 ms'
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;

create function unhandled_release(ids bigint[], tokens bigint[]) returns void
    language plpgsql volatile set search_path from current as $$
begin
    update unhandled u set due_at = clock_timestamp(), attempts = u.attempts - 1, claim = u.claim + 1
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;

create function unhandled_retry_now(
    of_queue text, within_ms bigint, but_for text, after_failure timestamptz, after_id bigint, row_limit int)
    returns table (retried int, looked_at int, last_failure timestamptz, last_id bigint)
    language plpgsql volatile set search_path from current as $$
#variable_conflict use_column
declare
    from_failure constant timestamptz := greatest(after_failure, clock_timestamp() - within_ms * interval '1 ms');
    ids bigint[];
begin
    select array_agg(f.id), max(f.last_failure) into ids, unhandled_retry_now.last_failure
      from (select u.id, u.last_failure from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.last_failure, u.id) > (from_failure, after_id)
             order by u.last_failure, u.id limit row_limit) f;
    looked_at := coalesce(cardinality(ids), 0);
    last_id := ids[looked_at];
    update unhandled u set due_at = clock_timestamp()
     where u.id = any(array(select l.id from unhandled l
                             where l.id = any(ids) and l.attempts = l.ended
                               and l.due_at > clock_timestamp() and l.reason <> but_for
                               for update skip locked));
    get diagnostics retried = row_count;
    return next;
end $$;

create function unhandled_fail(
    new_state text, delay_ms bigint, attempts_begun int, attempts_ended int, why text, told text, class text, trace text,
    awaits_version boolean, failed bigint, token bigint) returns boolean
    language plpgsql volatile set search_path from current as $$
begin
    update unhandled u
       set state = new_state, due_at = clock_timestamp() + delay_ms * interval '1 ms', claim = u.claim + 1,
           attempts = attempts_begun, ended = attempts_ended,
           first_failure = coalesce(u.first_failure, clock_timestamp()), last_failure = clock_timestamp(),
           awaits_version_since = case when awaits_version then coalesce(u.awaits_version_since, clock_timestamp()) end,
           reason = why, detail = told, exception = class, stack = trace
     where u.id = failed and u.claim = token;
    return found;
end $$;

create function unhandled_recall(of_queue text, known_types text[], after_id bigint, row_limit int)
    returns table (recalled bigint, last_id bigint)
    language plpgsql volatile set search_path from current as $$
declare
    ids bigint[];
begin
    ids := array(select u.id from unhandled u
                  where u.queue = of_queue and u.id > after_id and u.state = 'DEAD' and u.awaits_version_since is not null
                  order by u.id limit row_limit);
    update unhandled u
       set state = 'RETRY', due_at = clock_timestamp(), attempts = 0, ended = 0, awaits_version_since = null
     where u.id = any(array(select l.id from unhandled l
                             where l.id = any(ids) and l.state = 'DEAD' and l.type = any(known_types) for update skip locked));
    get diagnostics recalled = row_count;
    last_id := case when cardinality(ids) = row_limit then ids[row_limit] end;
    return next;
end $$;

create function unhandled_settle(settled bigint, token bigint) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    gone unhandled;
    level text := current_setting('transaction_isolation');
begin
    if level not in ('read committed', 'read uncommitted') then
        raise exception 'a handler''s transaction is %, and may not see which messages wait for this one: '
                'have it begin READ COMMITTED (docs/guide/delivery-guarantees.md)', level
            using errcode = 'invalid_transaction_state';
    end if;
    select * into gone from unhandled u where u.id = settled;
    if not found or gone.claim <> token or gone.state <> 'RETRY' then
        return false;
    end if;
    if gone.blocks then
        perform lock_subject(gone.queue, gone.subject);
    end if;
    delete from unhandled u where u.id = settled and u.claim = token;
    if not found then
        return false;
    end if;
    if gone.blocks then
        perform unhandled_next(gone.queue, gone.subject, case when gone.leads then settled else 0 end);
    end if;
    return true;
end $$;

create function unhandled_next(of_queue text, of_subject text, none_up_to bigint) returns void
    language plpgsql volatile set search_path from current as $$
declare
    first_id bigint;
    first_state text;
begin
    select f.id, f.state into first_id, first_state from unhandled f
     where f.queue = of_queue and f.subject = of_subject and f.blocks and f.state <> 'DISCARDED' and f.id > none_up_to
     order by f.id limit 1;
    if first_state = 'BEHIND' then
        update unhandled u set state = 'RETRY', due_at = clock_timestamp(), leads = true where u.id = first_id;
    end if;
end $$;

create function unhandled_promote(of_queue text, after_subject text, subject_limit int) returns text
    language plpgsql volatile set search_path from current as $$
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
        if (select before.id from unhandled before
             where before.queue = of_queue and before.subject = looked_at and before.blocks
               and before.state <> 'DISCARDED' and before.id < waits.id
             order by before.id desc limit 1) is null
                and try_lock_subject(of_queue, looked_at) then
            perform unhandled_next(of_queue, looked_at, waits.id - 1);
        end if;
    end loop;
    return looked_at;
end $$;

create function unhandled_discard(wanted bigint, why text) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    of_queue text;
    of_subject text;
    blocking boolean;
begin
    select u.queue, u.subject, u.blocks into of_queue, of_subject, blocking
      from unhandled u where u.id = wanted and u.state = 'DEAD';
    if not found then
        return false;
    end if;
    if blocking then
        perform lock_subject(of_queue, of_subject);
    end if;
    update unhandled u
       set state = 'DISCARDED', discarded_at = clock_timestamp(), discard_reason = why
     where u.id = wanted and u.state = 'DEAD';
    if not found then
        return false;
    end if;
    if blocking then
        perform unhandled_next(of_queue, of_subject, 0);
    end if;
    return true;
end $$;

create function unhandled_purge(retention_ms bigint) returns int
    language plpgsql volatile set search_path from current as $$
declare
    purged int;
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
    without_inbox constant boolean := (select consumer from inbox_consumer order by consumer limit 1) is null;
begin
    delete from unhandled u
     where u.state = 'DISCARDED' and u.discarded_at < until
       and (u.time is null or u.time = '1970-01-01Z' or u.time < horizon or without_inbox);
    get diagnostics purged = row_count;
    return purged;
end $$;

create function saga_begin(
    new_id uuid, new_name text, new_version int, new_key text, new_status text, new_reason text, new_state jsonb,
    new_progress jsonb, new_due timestamptz, new_correlation text, cause text, cause_id text, steps text) returns boolean
    language plpgsql volatile set search_path from current as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id)
    values (new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation)
        on conflict (name, key) do nothing;
    if not found then
        return false;
    end if;
    if cause is not null then
        insert into saga_transition (saga, revision, cause, cause_id, to_status, steps)
        values (new_id, 0, cause, cause_id, new_status, steps);
    end if;
    return true;
end $$;

create function saga_change(
    changed_id uuid, read_revision bigint, heard boolean, new_status text, new_reason text, new_state jsonb, new_progress jsonb,
    new_due timestamptz, cause text, cause_id text, from_status text, steps text) returns boolean
    language plpgsql volatile set search_path from current as $$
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

create function lock_participation(of_saga text, of_step text) returns setof saga_participation
    language plpgsql volatile set search_path from current as $$
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_participation'::regclass::oid::text || ' ' || of_step || ' ' || of_saga, 0));
    return query select * from saga_participation p where p.saga = of_saga and p.step = of_step;
end $$;

create function saga_lock(of_id uuid, skips_locked boolean) returns setof saga
    language plpgsql volatile set search_path from current as $$
begin
    if skips_locked then
        return query select * from saga s where s.id = of_id for update skip locked;
    else
        return query select * from saga s where s.id = of_id for update;
    end if;
end $$;

create function saga_find(of_name text, of_key text) returns setof saga
    language plpgsql stable set search_path from current as $$
begin
    return query select * from saga s where s.name = of_name and s.key = of_key;
end $$;

create function saga_find(of_id uuid) returns setof saga
    language plpgsql stable set search_path from current as $$
begin
    return query select * from saga s where s.id = of_id;
end $$;

create function saga_next(names text[], versions int[], from_due timestamptz, row_limit int)
    returns table (id uuid, due_at timestamptz)
    language plpgsql stable set search_path from current as $$
#variable_conflict use_column
begin
    return query
    select first.id, first.due_at
      from unnest(names, versions) d(name, version)
     cross join lateral (select each.id, each.due_at from saga each
                          where each.name = d.name and each.version = d.version and each.due_at >= from_due
                          order by each.due_at limit row_limit) first
     order by first.due_at limit row_limit;
end $$;

create function saga_put_off(of_id uuid, pause_ms bigint, why text) returns void
    language plpgsql volatile set search_path from current as $$
begin
    perform saga_lock(of_id, true);
    if found then
        update saga s
           set due_at = clock_timestamp() + pause_ms * (1 << least(s.failures, 6)) * interval '1 ms',
               failures = s.failures + 1, failed_at = clock_timestamp(), failure = why
         where s.id = of_id and coalesce(s.due_at, 'infinity') <> 'infinity';
    end if;
end $$;

create function saga_may_wait(of_source text, of_id text) returns boolean
    language plpgsql stable set search_path from current as $$
begin
    return exists (select from outbox o where o.must_route and o.source = of_source and o.message_id = of_id);
end $$;

do $$
declare
    f regprocedure;
begin
    foreach f in array array['inbox_add_day(date, int)', 'inbox_drop_day(text, int)']::regprocedure[] loop
        execute format('alter function %s security definer set search_path = %I, pg_temp', f, current_schema());
        execute format('revoke all on function %s from public', f);
    end loop;
end $$;

create view saga_step as
    select s.id as saga, s.name as saga_name, s.key as saga_key, step.*
      from saga s
     cross join lateral jsonb_to_recordset(s.progress -> 'steps')
                as step(name text, phase text, commands int, unanswered int, round int, uncertain boolean, done boolean,
                        sent_at timestamptz, waiting_for text, wake_at timestamptz, extended boolean);

create index outbox_held on outbox ((lane + 0), subject, id) where held_until is not null and given_up_at is null;
create index outbox_due on outbox ((lane + 0), held_until, id) where held_until is not null;
create index outbox_tried on outbox (outbox_obstacle(lane, exchange, routing_key, reason), held_until)
    where held_until < 'infinity';
create index outbox_given_up on outbox (given_up_at) where given_up_at is not null;
create index inbox_untimed_handled_at on inbox_untimed (handled_at);
create index unhandled_failed on unhandled (queue, last_failure, id) where state = 'RETRY';
create index unhandled_awaits_version on unhandled (queue, id) where state = 'DEAD' and awaits_version_since is not null;
create index unhandled_discarded_at on unhandled (discarded_at) where state = 'DISCARDED';
create index saga_unended on saga (name, version, id) where status in ('RUNNING', 'COMPENSATING', 'STUCK');
create index saga_aside on saga (status, id) where status in ('COMPENSATING', 'COMPENSATED', 'CANCELLED', 'STUCK');
create index outbox_command on outbox (message_id, source) where must_route;

create function store_version() returns int language sql immutable as 'select 5';
end $convert$;
