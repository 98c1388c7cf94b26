--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: tidings; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA tidings;


--
-- Name: archive_check_instance(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_check_instance() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
begin
    update archive_state set stable = stable - multirange(tstzrange(now(), null))
     where upper_inf(stable) and not exists (select from archive_instance where instance = new.owner);
    return null;
end $$;


--
-- Name: archive_copy(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_copy() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    AS $$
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


--
-- Name: archive_inherit(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_inherit() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
begin
    update service_binding b set expected = b.expected + old.expected
     where (b.type, b.exchange, b.routing_key) = (old.type, old.exchange, old.routing_key) and not b.is_leaving
       and exists (select from service_link l
                    where (l.queue, l.former) in ((b.queue, old.queue), (old.queue, b.queue))
                      and l.type in (old.type, 'part of ' || old.type));
    return null;
end $$;


--
-- Name: archive_locate(text, text, jsonb); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_locate(broker text, broker_address text, queues jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
begin
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    delete from archive_place where seen_at < now() - interval '400 days';
    insert into archive_place as p (kind, name, address)
    select 'database', concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, 'archive_place'::regclass::oid), ''
      from pg_database where datname = current_database()
    union all
    select 'broker', broker, broker_address where broker is not null
        on conflict (kind, name, address) do update set seen_at = now();
    update archive_queue a
       set bound_since = case when not q.binds then 'infinity' when a.bound_since is null then '-infinity' else now() end
      from jsonb_to_recordset(queues) q (queue text, binds boolean)
     where a.queue = q.queue and q.binds is not null
       and (a.bound_since is null or q.binds = (a.bound_since = 'infinity'));
end $$;


--
-- Name: archive_report(text, text, interval, text[], jsonb); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_report(me text, my_source text, keep interval, bodiless text[], queues jsonb) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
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


--
-- Name: archive_upkeep(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.archive_upkeep() RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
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


--
-- Name: backlogs(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.backlogs(bound integer) RETURNS TABLE(place text, name text, rows bigint, waited bigint)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: event_append(text, text, text, bigint, text[], text[], text[], text[], timestamp with time zone[], text[], text[], text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_append(append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[], types text[], dataschemas text[], times timestamp with time zone[], correlations text[], causations text[], texts text[], OUT version bigint, OUT conflict boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
    many constant int := cardinality(ids);
    registered constant text := 'tidings.event_' || 'event_position'::regclass::oid;
    known bigint;
begin
    conflict := false;
    loop
        update event_stream s set version = s.version + many
         where s.type = of_type and s.id = of_id
           and (wanted = -1 or s.version = wanted or (wanted = -2 and s.version > 0))
        returning s.version - many into known;
        exit when found;
        if wanted in (0, -1) then
            insert into event_stream (type, id, version) values (of_type, of_id, many) on conflict do nothing;
            if found then
                known := 0;
                exit;
            end if;
        end if;
        known := coalesce((select s.version from event_stream s where s.type = of_type and s.id = of_id), 0);
        -- Otherwise another transaction has just brought the stream to the wanted version. Try again.
        if wanted <> -1 and known <> wanted and (wanted <> -2 or known = 0) then
            select a.version into version from event_appended a
             where a.stream_type = of_type and a.stream_id = of_id and a.id = append_id;
            if not found then
                version := known;
                conflict := true;
            end if;
            return;
        end if;
    end loop;
    if append_id is not null then
        select a.version into version from event_appended a
         where a.stream_type = of_type and a.stream_id = of_id and a.id = append_id;
        if found then
            update event_stream s set version = known where s.type = of_type and s.id = of_id;
            return;
        end if;
    end if;
    if coalesce(current_setting(registered, true), '') = '' then
        perform pg_advisory_xact_lock_shared(
            ('event_position'::regclass::oid::bigint & 32767) << 48 | coalesce(pg_sequence_last_value('event_position'), 0)),
                set_config(registered, 'yes', true);
    end if;
    if many = 1 then
        insert into event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, causation_id, data)
        values (nextval('event_position'), of_type, of_id, known + 1, ids[1], sources[1], types[1], dataschemas[1], times[1], correlations[1],
                causations[1], texts[1]);
    else
        insert into event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, causation_id, data)
        select nextval('event_position'), of_type, of_id, known + e.i, e.id, e.source, e.type, e.dataschema, e.time, e.correlation, e.causation,
               e.data
          from (select * from unnest(ids, sources, types, dataschemas, times, correlations, causations, texts)
                              with ordinality as u (id, source, type, dataschema, time, correlation, causation, data, i)
                 order by i) e;
    end if;
    version := known + many;
    if append_id is not null then
        insert into event_appended (stream_type, stream_id, id, version) values (of_type, of_id, append_id, event_append.version);
    end if;
end $$;


--
-- Name: event_append_one(text, text, bigint, text, text, text, text, timestamp with time zone, text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_append_one(of_type text, of_id text, wanted bigint, event_id text, source text, event_type text, dataschema text, event_time timestamp with time zone, correlation text, causation text, data text) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
    new_version bigint;
    registered text;
begin
    update event_stream s set version = s.version + 1
     where s.type = of_type and s.id = of_id and (wanted = -1 or s.version = wanted)
    returning s.version into new_version;
    if new_version is null then
        if wanted not in (0, -1) then return null; end if;
        insert into event_stream (type, id, version) values (of_type, of_id, 1) on conflict do nothing;
        if not found then return null; end if;
        new_version := 1;
    end if;
    if current_setting('tidings.event_' || 'event_position'::regclass::oid, true) is distinct from 'yes' then
        registered := pg_advisory_xact_lock_shared(
            ('event_position'::regclass::oid::bigint & 32767) << 48 | coalesce(pg_sequence_last_value('event_position'), 0))::text
                || set_config('tidings.event_' || 'event_position'::regclass::oid, 'yes', true);
    end if;
    insert into event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, causation_id, data)
    values (nextval('event_position'), of_type, of_id, new_version, event_id, source, event_type, dataschema, event_time, correlation, causation,
            data);
    return new_version;
end $$;


--
-- Name: event_append_tagged(text, text, text, bigint, text[], text[], text[], text[], timestamp with time zone[], text[], text[], text[], text[], integer[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_append_tagged(append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[], types text[], dataschemas text[], times timestamp with time zone[], correlations text[], causations text[], texts text[], tags text[], tagged integer[], OUT version bigint, OUT conflict boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
begin
    perform event_tag_lock(tags, false);
    select a.version, a.conflict into version, conflict
      from event_append(append_id, of_type, of_id, wanted, ids, sources, types, dataschemas, times, correlations, causations, texts) a;
    if conflict then return; end if;
    insert into event_tag (tag, position, type)
    select t.tag, e.position, e.type
      from unnest(tags, tagged) t (tag, number)
     -- "offset 0" makes the planner look up each event. With a join, it reads the whole stream if most streams are short.
     cross join lateral (select o.position, o.type, o.id from event o
                          where o.stream_type = of_type and o.stream_id = of_id
                            and o.version = event_append_tagged.version - cardinality(ids) + t.number offset 0) e
     -- A repeated append has other ids, and changes nothing.
     where e.id = ids[t.number]
        on conflict do nothing;
end $$;


--
-- Name: event_backlogs(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_backlogs(bound integer) RETURNS TABLE(name text, rows bigint, waited bigint)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
    with live as (
        select p.name, min(p.position) as position, array_agg(p.position order by p.shard) as positions,
               (select d.types from event_definition d where d.projection = p.name order by d.number desc limit 1) as types
          from event_projection p where p.is_live and not p.is_retired group by p.name)
    select p.name, counted.rows, (extract(epoch from clock_timestamp() - oldest.time) * 1000)::bigint
      from live p
     cross join lateral (select min(first.time) as time from unnest(p.types) wanted (type) cross join lateral (
                select e.time from (select o.time, o.position, o.stream_type, o.stream_id from event o
                                     where (o.type, o.position) > (wanted.type, p.position) and o.type <= wanted.type
                                     order by o.type, o.position limit bound) e
                 where e.position > p.positions[1 + event_shard(e.stream_type, e.stream_id, cardinality(p.positions))]
                 limit 1) first) oldest
     cross join lateral (select count(*) as rows from (select from unnest(p.types) wanted (type) cross join lateral (
                select o.position, o.stream_type, o.stream_id from event o
                 where (o.type, o.position) > (wanted.type, p.position) and o.type <= wanted.type
                 order by o.type, o.position limit bound) e
                 where e.position > p.positions[1 + event_shard(e.stream_type, e.stream_id, cardinality(p.positions))]
                 limit bound) missing) counted
     where oldest.time is not null
    union all
    select p.name, count(*), (extract(epoch from clock_timestamp() - min(e.time)) * 1000)::bigint
      from live p cross join lateral (select o.time from event o where o.position > p.position order by o.position limit bound) e
     where p.types is null group by p.name
$$;


--
-- Name: event_horizon(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_horizon() RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
    newest bigint;
    first_open bigint;
    last_event bigint;
begin
    newest := coalesce(pg_sequence_last_value('event_position'), 0);
    -- classid is the upper half of the lock's number. Its lower 16 bits are part of a position, and the others identify
    -- this schema.
    select min((l.classid::bigint & 65535) << 32 | l.objid::bigint) into first_open
      from pg_locks l
     where l.locktype = 'advisory' and l.objsubid = 1
       and l.database = (select d.oid from pg_database d where d.datname = current_database())
       and l.classid::bigint >> 16 = 'event_position'::regclass::oid::bigint & 32767;
    newest := least(newest, first_open);
    last_event := coalesce((select e.position from event e where e.position <= newest order by e.position desc limit 1), 0);
    if last_event = newest then
        return last_event;
    end if;
    return greatest(last_event, (select max(p.halts_at) from event_projection p where p.halts_at <= newest));
end $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: event; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event (
    "position" bigint NOT NULL,
    stream_type text NOT NULL,
    stream_id text NOT NULL,
    version bigint NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    dataschema text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    data text NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0', autovacuum_vacuum_insert_threshold='100000');


--
-- Name: event_next(text[], bigint, bigint, integer, integer, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_next(types text[], after bigint, up_to bigint, shard integer, shards integer, row_limit integer) RETURNS SETOF tidings.event
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return query
    select e.* from unnest(types) wanted (type)
     cross join lateral (select o.* from event o
                          where (o.type, o.position) > (wanted.type, after) and (o.type, o.position) <= (wanted.type, up_to)
                            and (event_shard(o.stream_type, o.stream_id, shards) = shard or o.type = 'tidings.person-erased')
                          order by o.type, o.position limit row_limit) e
     order by e.position limit row_limit;
end $$;


--
-- Name: event_projection_claim(text, integer, text, text[], interval); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_projection_claim(of_name text, of_shard integer, by_owner text, of_types text[], lease interval) RETURNS TABLE(epoch bigint, "position" bigint, has_owner_died boolean, definition integer, types text[])
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
#variable_conflict use_column
declare
    -- Instances without a shard ask every two seconds.
    presence constant interval := case when lease > interval '0' then greatest(lease, interval '6 seconds') else lease end;
    known event_projection;
    newest event_definition;
    owners text[];
    is_free boolean;
begin
    insert into event_projector as o (projection, owner, expires_at, types)
    values (of_name, by_owner, clock_timestamp() + presence, of_types)
    on conflict (projection, owner) do update set expires_at = excluded.expires_at
     where lease = interval '0' or o.expires_at < clock_timestamp() + presence / 2;
    if not exists (select from event_projection p
                    where p.name = of_name and p.shard = of_shard and (p.owner = by_owner or p.expires_at <= clock_timestamp())) then
        return;
    end if;
    select * into known from event_projection p
     where p.name = of_name and p.shard = of_shard and (p.owner = by_owner or p.expires_at <= clock_timestamp())
       for update skip locked;
    if not found then return; end if;
    is_free := known.expires_at <= clock_timestamp();
    delete from event_projector o
     where o.projection = of_name
       and o.owner in (select e.owner from event_projector e
                        where e.projection = of_name and e.expires_at < clock_timestamp() - interval '1 minute'
                          for update skip locked);
    select * into newest from event_definition d where d.projection = of_name order by d.number desc limit 1;
    select array_agg(o.owner order by o.owner) into owners
      from event_projector o
     where o.projection = of_name and o.expires_at > clock_timestamp()
       and (newest.types <@ o.types or not exists (select from event_projector n
                                                    where n.projection = of_name and n.expires_at > clock_timestamp()
                                                      and newest.types <@ n.types));
    if lease > interval '0' and (by_owner <> all(owners)
                                 or known.shards > 1 and owners[1 + of_shard % cardinality(owners)] <> by_owner) then
        update event_projection p set expires_at = '-infinity' where p.name = of_name and p.shard = of_shard and not is_free;
        return;
    end if;
    return query
    update event_projection p
       set owner = by_owner, epoch = p.epoch + case when is_free then 1 else 0 end,
           expires_at = case when lease > interval '0' then clock_timestamp() + lease else '-infinity' end
     where p.name = of_name and p.shard = of_shard
    returning p.epoch, p.position, is_free and known.expires_at > '-infinity' and known.owner <> by_owner, newest.number, newest.types;
end $$;


--
-- Name: event_projection_define(text, text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_projection_define(of_name text, of_types text[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
declare
    newest text[];
begin
    for look in 1..2 loop
        select d.types into newest from event_definition d where d.projection = of_name order by d.number desc limit 1;
        if newest = of_types
           or exists (select from event_definition d where d.projection = of_name and d.types = of_types)
              and (not newest <@ of_types
                   or exists (select from event_projector o
                               where o.projection = of_name and o.types = of_types and o.expires_at > clock_timestamp())) then
            return;
        end if;
        if look = 1 then
            perform pg_advisory_xact_lock(('event_definition'::regclass::oid::bigint & 2147483647)::int, hashtext(of_name));
        end if;
    end loop;
    insert into event_definition (projection, number, types)
    select of_name, coalesce(max(d.number), 0) + 1, of_types from event_definition d where d.projection = of_name
    on conflict do nothing;
end $$;


--
-- Name: event_projection_hold(text, integer, bigint, integer, interval); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_projection_hold(of_name text, of_shard integer, of_epoch bigint, of_definition integer, silence interval) RETURNS TABLE("position" bigint, is_live boolean, halts_at bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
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


--
-- Name: event_projection_register(text, text, integer, boolean, boolean, text[], text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_projection_register(of_name text, of_family text, of_shards integer, is_first boolean, starts_now boolean, of_views text[], of_tables text[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
declare
    known int;
begin
    perform pg_advisory_xact_lock(('event_projection'::regclass::oid::bigint & 2147483647)::int, hashtext(of_family));
    select p.shards into known from event_projection p where p.name = of_name limit 1;
    if known is null then
        insert into event_projection (name, shard, shards, position, family, is_live, views, tables)
        select of_name, s, of_shards, n.position, of_family, n.is_live, of_views, of_tables
          from generate_series(0, of_shards - 1) s
         cross join (select case when starts_now then event_horizon() else 0 end as position,
                            is_first and not exists (select from event_projection p where p.family = of_family and p.is_live)
                                as is_live offset 0) n;
        return of_shards;
    end if;
    update event_projection p set views = of_views, tables = of_tables, is_retired = false
     where p.name = of_name and (p.is_retired or p.views <> of_views or p.tables <> of_tables);
    return known;
end $$;


--
-- Name: event_read(text, text, bigint, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_read(of_type text, of_id text, after bigint, row_limit integer) RETURNS SETOF tidings.event
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return query
    select e.* from event e
     where e.stream_type = of_type and e.stream_id = of_id and e.version > after
     order by e.stream_type, e.stream_id, e.version limit row_limit;
end $$;


--
-- Name: event_read_tagged(text[], text[], integer[], bigint, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_read_tagged(types text[], tags text[], items integer[], after bigint, row_limit integer) RETURNS SETOF tidings.event
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
declare
    first_tags text[];
    first_items int[];
begin
    if current_setting('transaction_isolation') not in ('read committed', 'read uncommitted') then
        raise exception 'A consistency boundary needs a transaction that is READ COMMITTED, and this one is %.',
            upper(current_setting('transaction_isolation')) using errcode = 'feature_not_supported';
    end if;
    perform event_tag_lock(tags, true);
    -- The first tag of each item finds the events, and the other tags are checked. So a common tag costs nothing if the
    -- first one is rare.
    select array_agg(f.tag), array_agg(f.item) into first_tags, first_items
      from (select distinct on (u.item) u.tag, u.item
              from unnest(tags, items) with ordinality u (tag, item, number) order by u.item, u.number) f;
    -- Each item stops at the limit, so later events cost nothing. "offset 0" keeps the planner from reading a whole
    -- table, which is cheap only while the table is small.
    return query
    select e.*
      from (select distinct t.position
              from unnest(first_tags, first_items) first (tag, item)
             cross join lateral (
                   select f.position from event_tag f
                    where f.tag = first.tag and f.position > after and f.type = any(types)
                      and not exists (select from unnest(tags, items) other (tag, item)
                                       where other.item = first.item and other.tag <> first.tag
                                         and not exists (select from event_tag o
                                                          where o.tag = other.tag and o.position = f.position offset 0)
                                      offset 0)
                    order by f.position limit row_limit) t
             order by t.position limit row_limit) found
     cross join lateral (select * from event where position = found.position offset 0) e
     order by found.position;
end $$;


--
-- Name: event_shard(text, text, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_shard(of_type text, of_id text, shards integer) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$
    select case when shards = 1 then 0 else ((hashtextextended(of_type || '/' || of_id, 0) & 2147483647) % shards)::int end
$$;


--
-- Name: event_tag_lock(text[], boolean); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.event_tag_lock(tags text[], alone boolean) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
declare
    of_tags constant int := ('event_tag'::regclass::oid::bigint & 2147483647)::int;
    number int;
begin
    for number in select distinct hashtext(t) & 1023 from unnest(tags) t order by 1 loop
        if alone then
            perform pg_advisory_xact_lock(of_tags, number);
        else
            perform pg_advisory_xact_lock_shared(of_tags, number);
        end if;
    end loop;
end $$;


--
-- Name: hint_planner(); Type: PROCEDURE; Schema: tidings; Owner: -
--

CREATE PROCEDURE tidings.hint_planner()
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
declare
    f regprocedure;
begin
    for f in
        -- By name, because the schema may hold functions of other programs.
        select p.oid from pg_proc p
         where p.pronamespace = current_schema()::regnamespace and p.proname = any(array[
               'outbox_claim', 'outbox_remove', 'outbox_free', 'outbox_hold', 'outbox_free_stranded',
               'scheduled_move', 'scheduled_cancel', 'inbox_lookup', 'inbox_forget_rest',
               'unhandled_is_blocked', 'unhandled_due', 'unhandled_claim', 'unhandled_renew', 'unhandled_release',
               'unhandled_retry_now', 'unhandled_fail', 'unhandled_recall', 'unhandled_settle', 'unhandled_next',
               'unhandled_promote', 'unhandled_discard', 'unhandled_purge',
               'saga_change', 'saga_lock', 'saga_find', 'saga_next', 'saga_put_off', 'saga_may_wait', 'lock_participation',
               'needs_attention', 'backlogs'])
    loop
        execute format('alter function %s set enable_seqscan = off', f);
        execute format('alter function %s set enable_bitmapscan = off', f);
        execute format('alter function %s set enable_mergejoin = off', f);
        execute format('alter function %s set enable_hashjoin = off', f);
        execute format('alter function %s set jit = off', f);
        execute format('alter function %s set plan_cache_mode = force_generic_plan', f);
    end loop;
end $$;


--
-- Name: inbox_add_day(date, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_add_day(day date, wait_ms integer DEFAULT 1000) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'tidings', 'pg_temp'
    AS $$
declare
    name text := 'inbox_' || to_char(day, 'YYYYMMDD');
    first timestamptz := day::timestamp at time zone 'UTC';
    next timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
    if to_regclass(name) is not null then
        return true;
    end if;
    perform set_config('lock_timeout', wait_ms || 'ms', true);
    -- Stops inserts before they choose a partition. A lock on inbox_rest alone is too late: an insert that waits for it
    -- has chosen inbox_rest, and fails once the day has its own partition.
    lock table only inbox in share row exclusive mode;
    -- Another instance may have created it. A session only sees that after it has locked a table.
    if to_regclass(name) is not null then
        return true;
    end if;
    -- "attach partition" needs this lock anyway. If it is not available, no work is lost yet.
    lock table inbox_rest in access exclusive mode;
    execute format('create table %I (like inbox including defaults including constraints)', name);
    execute format('with moved as (delete from inbox_rest where time >= %L and time < %L returning *)'
                   ' insert into %I select * from moved', first, next, name);
    execute format('alter table inbox attach partition %I for values from (%L) to (%L)', name, first, next);
    return true;
exception when lock_not_available then
    -- The locks of this block are released.
    return false;
end $$;


--
-- Name: inbox_drop_day(text, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_drop_day(name text, wait_ms integer DEFAULT 1000) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'tidings', 'pg_temp'
    AS $_$
declare
    until constant timestamptz := clock_timestamp() + wait_ms * interval '1 ms';
begin
    -- This function has the rights of the tables' owner, so it must not drop other tables.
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
    -- The locks of this block are released.
    when lock_not_available or deadlock_detected then
        return false;
end $_$;


--
-- Name: inbox_forget(timestamp with time zone); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_forget(before timestamp with time zone) RETURNS SETOF text
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $_$
begin
    update inbox_horizon set forgotten_before = before where singleton and forgotten_before < before;
    return query
    select c.relname::text from pg_inherits i join pg_class c on c.oid = i.inhrelid
     where i.inhparent = 'inbox'::regclass and c.relname ~ '^inbox_\d{8}$'
       and to_date(substr(c.relname, 7), 'YYYYMMDD') + 1 <= (before at time zone 'UTC')::date
     order by c.relname;
end $_$;


--
-- Name: inbox_forget_rest(bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_forget_rest(retention_ms bigint) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
    untimed int;
    others int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed u where u.handled_at < until;
    get diagnostics untimed = row_count;
    delete from inbox_rest r where r.handled_at < until and r.time < horizon;
    get diagnostics others = row_count;
    return untimed + others;
end $$;


--
-- Name: inbox_forget_some(bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_forget_some(retention_ms bigint) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
    untimed int;
    others int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed
     where ctid = any(array(select u.ctid from inbox_untimed u where u.handled_at < until order by u.handled_at limit 10000));
    get diagnostics untimed = row_count;
    delete from inbox_rest
     where ctid = any(array(select r.ctid from inbox_rest r where r.handled_at < until and r.time < horizon
                             order by r.handled_at limit 10000));
    get diagnostics others = row_count;
    return untimed + others;
end $$;


--
-- Name: inbox_knows(text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_knows(of_consumer text, of_source text, of_id text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return exists (select from inbox i where i.consumer = of_consumer and i.source = of_source and i.id = of_id);
end $$;


--
-- Name: inbox_lookup(text, text, text, timestamp with time zone, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_lookup(consumer text, source text, id text, "time" timestamp with time zone, subject text DEFAULT NULL::text) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: inbox_lookup_all(text[], text[], text[], timestamp with time zone[], text[], boolean[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.inbox_lookup_all(consumers text[], sources text[], ids text[], times timestamp with time zone[], subjects text[], searches boolean[]) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_participation; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga_participation (
    saga text NOT NULL,
    step text NOT NULL,
    begun boolean DEFAULT false NOT NULL,
    done_type text,
    done jsonb,
    undone_type text,
    undone jsonb,
    round integer DEFAULT 0 NOT NULL
);


--
-- Name: lock_participation(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.lock_participation(of_saga text, of_step text) RETURNS SETOF tidings.saga_participation
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_participation'::regclass::oid::text || ' ' || of_step || ' ' || of_saga, 0));
    return query select * from saga_participation p where p.saga = of_saga and p.step = of_step;
end $$;


--
-- Name: lock_subject(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.lock_subject(queue text, subject text) RETURNS void
    LANGUAGE sql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
    select pg_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;


--
-- Name: message_history_forget(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.message_history_forget(wait_ms integer DEFAULT 100) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'tidings', 'pg_temp'
    AS $$
declare
    tomorrow constant int := (extract(epoch from clock_timestamp())::bigint / 86400 + 1) % 8;
    is_empty boolean;
begin
    execute format('select not exists (select from message_history_%s)', tomorrow) into is_empty;
    if not is_empty then
        perform set_config('lock_timeout', wait_ms || 'ms', true);
        execute format('truncate message_history_%s', tomorrow);
    end if;
    return true;
exception when lock_not_available then
    return false;
end $$;


--
-- Name: needs_attention(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.needs_attention(bound integer) RETURNS TABLE(kind text, what text, why text, rows bigint)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: operations_forget(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.operations_forget() RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    AS $$
declare
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now constant timestamptz := clock_timestamp();
    jobs int;
    entries int;
begin
    delete from operator_job where id = any(array(
        select j.id from operator_job j
         where j.moved_at < by_now - case when j.started_at is null then interval '1 hour' else interval '90 days' end
         limit 100 for update skip locked));
    get diagnostics jobs = row_count;
    delete from operator_audit where ctid = any(array(
        select a.ctid from operator_audit a where a.at < by_now - interval '400 days' order by a.at limit 10000 for update skip locked));
    get diagnostics entries = row_count;
    return jobs + entries;
end $$;


--
-- Name: outbox_claim(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], integer, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_claim(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[], sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint) RETURNS TABLE(xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint, subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text, "time" timestamp with time zone, content_type text, correlation_id text, traceparent text, tracestate text, body bytea, held boolean, attempts smallint, age_ms bigint, behind bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: outbox_claim_new(text, smallint[], bigint[], bigint[], bigint[], bigint[], smallint[], bigint[], integer, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_claim_new(me text, lanes smallint[], epochs bigint[], afters bigint[], sweep_afters bigint[], sweep_tos bigint[], wanted_lanes smallint[], wanted_ids bigint[], row_limit integer, byte_limit bigint) RETURNS TABLE(xmin bigint, xmax bigint, swept bigint, wanted bigint, part integer, lane smallint, id bigint, subject text, must_route boolean, exchange text, routing_key text, message_id text, source text, type text, "time" timestamp with time zone, content_type text, correlation_id text, traceparent text, tracestate text, body bytea, held boolean, attempts smallint, age_ms bigint, behind bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_count_above_floors(bigint, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_count_above_floors(server bigint, bound bigint) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_find(smallint[], bigint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_find(lanes smallint[], ids bigint[]) RETURNS TABLE(number integer, ticket bigint, is_reserved boolean)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return query
    select k.number::int, o.ticket, o.reserved_until > clock_timestamp()
      from unnest(lanes, ids) with ordinality k(lane, id, number)
     cross join lateral (select o.ticket, o.reserved_until from outbox o where o.lane = k.lane and o.id = k.id offset 0) o;
end $$;


--
-- Name: outbox_floors(bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_floors(server bigint) RETURNS TABLE(lane smallint, id bigint, epoch bigint, owner text)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_free(smallint[], text[], bigint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_free(lanes smallint[], subjects text[], obstacles bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_free_stranded(text, integer, bigint, text, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_free_stranded(me text, from_lane integer, from_obstacle bigint, from_subject text, look_limit integer) RETURNS TABLE(lane integer, obstacle bigint, subject text)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_hold(text, smallint[], bigint[], bigint[], boolean[], text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_hold(me text, lanes smallint[], ids bigint[], delays bigint[], for_a_person boolean[], reasons text[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_is_next(bigint, smallint, regclass, text, bigint, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_is_next(server bigint, of_lane smallint, counter regclass, of_subject text, first_ticket bigint, own_ticket bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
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


--
-- Name: outbox_obstacle(smallint, text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_obstacle(lane smallint, exchange text, routing_key text, reason text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    select (lane::bigint << 32)
           + hashtext(exchange || ' ' || routing_key || ' ' || translate(coalesce(reason, ''), '0123456789', ''))
$$;


--
-- Name: outbox_origin(bigint, smallint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_origin(server bigint, lane smallint) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return concat_ws(' ', server, pg_relation_filenode('outbox'), pg_relation_filenode(('outbox_id_' || lane)::regclass));
end $$;


--
-- Name: outbox_remove(text, smallint[], bigint[], bigint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_remove(me text, lanes smallint[], ids bigint[], epochs bigint[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_route_key(text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_route_key(of_type text, of_exchange text, of_key text) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    AS $$
    select case when count(*) < 100 or bool_or(exchange = of_exchange and routing_key = of_key) then of_key else '#' end
      from outbox_route where type = of_type
$$;


--
-- Name: outbox_routes_report(jsonb); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_routes_report(news jsonb) RETURNS SETOF boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
declare
    n record;
    route_key text;
    keeps boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    for n in select * from jsonb_to_recordset(news)
                 as (type text, exchange text, routing_key text, has_reached boolean, is_reached boolean, missed bigint)
    loop
        route_key := outbox_route_key(n.type, n.exchange, n.routing_key);
        insert into outbox_route (type, exchange, routing_key, reached_at, is_reached, is_dismissed, stays_dismissed)
        select n.type, n.exchange, route_key,
               case when count(*) >= 10 and count(reached_at) >= 0.9 * count(*) then max(reached_at) end,
               n.is_reached, bool_or(is_dismissed) is true, bool_or(stays_dismissed) is true
          from outbox_route where type = n.type
            on conflict do nothing;
        update outbox_route r
           set reached_at = case when not n.has_reached then r.reached_at
                                 when n.is_reached then now() else coalesce(r.reached_at, now()) end,
               is_reached = n.is_reached, missed = r.missed + n.missed,
               is_dismissed = r.is_dismissed and (r.stays_dismissed or not n.is_reached),
               missed_at = case when n.missed > 0 then now() else r.missed_at end
         where (r.type, r.exchange, r.routing_key) = (n.type, n.exchange, route_key)
        returning r.reached_at is not null and not r.is_dismissed into keeps;
        return next keeps;
    end loop;
end $$;


--
-- Name: outbox_routes_upkeep(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_routes_upkeep() RETURNS integer
    LANGUAGE sql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
    select pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    delete from outbox_route where kept + lost = 0 and greatest(reached_at, missed_at) < now() - interval '400 days';
    select coalesce(sum(outbox_unrouted_take(type, now() - interval '7 days', 'LOST')), 0)::int
      from (select distinct type from outbox_route where kept > 0) r
$$;


--
-- Name: outbox_settle(smallint[], bigint[], bigint[], integer, integer, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_settle(lanes smallint[], ids bigint[], tickets bigint[], confirmed integer, released integer, lasts_ms bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
    places tid[];
begin
    perform set_config('synchronous_commit', 'off', true);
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


--
-- Name: outbox_store_floors(text, bigint, smallint[], bigint[], bigint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_store_floors(me text, server bigint, lanes smallint[], epochs bigint[], ids bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: outbox_take_floors(text, bigint, smallint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_take_floors(me text, server bigint, lanes smallint[]) RETURNS TABLE(lane smallint, epoch bigint, id bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
begin
    return query
    update outbox_floor f set epoch = v.epoch
      from outbox_floors(server) v
     where v.owner = me and v.lane = any(lanes) and f.lane = v.lane and f.id = v.id
    returning f.lane, f.epoch, f.id;
end $$;


--
-- Name: outbox_unrouted_keep(smallint, text, text, text, text, text, text, text, timestamp with time zone, text, text, text, text, bytea); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_unrouted_keep(of_lane smallint, of_subject text, of_exchange text, of_key text, reported_key text, of_id text, of_source text, of_type text, of_time timestamp with time zone, of_content_type text, of_correlation_id text, of_traceparent text, of_tracestate text, of_body bytea) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
declare
    own_key text;
    has_room boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema()));
    own_key := outbox_route_key(of_type, of_exchange, reported_key);
    select sum(kept) < 100000 and sum(kept_bytes) < 268435456 into has_room
      from outbox_route where type = of_type and not is_dismissed;
    if has_room then
        insert into outbox_unrouted (route_key, lane, subject, exchange, routing_key, message_id, source, type, time,
                                     content_type, correlation_id, traceparent, tracestate, body)
        values (own_key, of_lane, of_subject, of_exchange, of_key, of_id, of_source, of_type, of_time,
                of_content_type, of_correlation_id, of_traceparent, of_tracestate, of_body)
            on conflict do nothing;
        update outbox_route set kept = kept + 1, kept_bytes = kept_bytes + octet_length(of_body)
         where found and (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    elsif not has_room then
        update outbox_route set lost = lost + 1 where (type, exchange, routing_key) = (of_type, of_exchange, own_key);
    end if;
end $$;


--
-- Name: outbox_unrouted_take(text, timestamp with time zone, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.outbox_unrouted_take(of_type text, kept_before timestamp with time zone, fate text) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
declare
    taken int;
begin
    perform pg_advisory_xact_lock(hashtext('tidings routes'), hashtext(current_schema())), pg_current_xact_id();
    with gone as (
        delete from outbox_unrouted
         where ctid = any(array(select ctid from outbox_unrouted where type = of_type and kept_at < kept_before
                                 order by kept_at, id limit 200))
        returning *),
    sent as (
        insert into outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                            content_type, correlation_id, traceparent, tracestate, body)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, false, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.content_type, g.correlation_id, g.traceparent, g.tracestate, g.body
          from (select * from gone where fate = 'SENT' order by kept_at, id) g),
    counted as (
        update outbox_route r
           set kept = r.kept - g.rows, kept_bytes = r.kept_bytes - g.bytes,
               lost = r.lost + case when fate = 'LOST' then g.rows else 0 end
          from (select exchange, route_key, count(*) as rows, sum(octet_length(body)) as bytes from gone group by 1, 2) g
         where (r.type, r.exchange, r.routing_key) = (of_type, g.exchange, g.route_key))
    select count(*) into taken from gone;
    -- Somebody may have deleted rows by hand.
    update outbox_route set kept = 0, kept_bytes = 0
     where type = of_type and kept <> 0 and not exists (select from outbox_unrouted where type = of_type);
    return taken;
end $$;


--
-- Name: personal_key_erase(text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.personal_key_erase(of_person text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
declare
    event_id constant text := gen_random_uuid();
begin
    delete from personal_key k where k.person = of_person;
    if not found then
        return false;
    end if;
    perform event_append(
        null, 'tidings-person', of_person, -1, array[event_id], array['urn:tidings:erasure'], array['tidings.person-erased'],
        array['urn:tidings:schema:tidings.person-erased:1.0.0'], array[clock_timestamp()], array[event_id], array[null::text],
        array[json_build_object('person', of_person)::text]);
    return true;
end $$;


--
-- Name: personal_key_masters(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.personal_key_masters() RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
declare
    name text;
begin
    loop
        select min(k.master) into name from personal_key k where k.master > coalesce(name, '');
        exit when name is null;
        return next name;
    end loop;
end $$;


--
-- Name: personal_key_of(text, uuid, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.personal_key_of(of_person text, new_id uuid, new_master text, new_wrapped text, OUT id uuid, OUT master text, OUT wrapped text) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
begin
    loop
        select k.id, k.master, k.wrapped into id, master, wrapped from personal_key k where k.person = of_person;
        exit when found;
        insert into personal_key (person, id, master, wrapped) values (of_person, new_id, new_master, new_wrapped)
            on conflict do nothing;
    end loop;
end $$;


--
-- Name: personal_keys(uuid[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.personal_keys(ids uuid[]) RETURNS TABLE(id uuid, person text, master text, wrapped text)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return query select k.id, k.person, k.master, k.wrapped from personal_key k where k.id = any(ids);
end $$;


--
-- Name: saga_begin(uuid, text, integer, text, text, text, jsonb, jsonb, timestamp with time zone, text, text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_begin(new_id uuid, new_name text, new_version integer, new_key text, new_status text, new_reason text, new_state jsonb, new_progress jsonb, new_due timestamp with time zone, new_correlation text, cause text, cause_id text, steps text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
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


--
-- Name: saga_change(uuid, bigint, boolean, text, text, jsonb, jsonb, timestamp with time zone, text, text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_change(changed_id uuid, read_revision bigint, heard boolean, new_status text, new_reason text, new_state jsonb, new_progress jsonb, new_due timestamp with time zone, cause text, cause_id text, from_status text, steps text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_change_timers(uuid[], bigint[], text[], timestamp with time zone[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_change_timers(ids uuid[], read_revisions bigint[], progresses text[], dues timestamp with time zone[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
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


--
-- Name: saga_event_forget(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_event_forget(row_limit integer) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_event_keep(text, text, text, text, text, text, bigint, text, text, text, text, bytea); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_event_keep(of_name text, of_step text, of_key text, of_source text, of_id text, of_type text, keep_ms bigint, of_queue text, of_exchange text, of_routing_key text, of_properties text, of_body bytea) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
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


--
-- Name: saga_event; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga_event (
    name text NOT NULL,
    step text NOT NULL,
    key text NOT NULL,
    "position" bigint NOT NULL,
    identity bytea NOT NULL,
    message_id text NOT NULL,
    type text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    delete_at timestamp with time zone NOT NULL,
    queue text NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    properties text NOT NULL,
    body bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='5000');


--
-- Name: saga_event_next(uuid, text, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_event_next(of_saga uuid, of_step text, after_position bigint) RETURNS SETOF tidings.saga_event
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga (
    id uuid NOT NULL,
    name text NOT NULL,
    version integer NOT NULL,
    key text NOT NULL,
    status text NOT NULL,
    reason text,
    state jsonb NOT NULL,
    progress jsonb NOT NULL,
    due_at timestamp with time zone,
    request text,
    request_reason text,
    correlation_id text NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    failed_at timestamp with time zone,
    failure text,
    begun_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT saga_check CHECK (((request IS NULL) = (request_reason IS NULL))),
    CONSTRAINT saga_request_check CHECK ((request = ANY (ARRAY['CANCEL'::text, 'RESUME'::text, 'SKIP'::text, 'RETRY'::text]))),
    CONSTRAINT saga_status_check CHECK ((status = ANY (ARRAY['RUNNING'::text, 'COMPENSATING'::text, 'COMPLETED'::text, 'COMPENSATED'::text, 'CANCELLED'::text, 'STUCK'::text])))
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');


--
-- Name: saga_find(uuid); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_find(of_id uuid) RETURNS SETOF tidings.saga
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return query select * from saga s where s.id = of_id;
end $$;


--
-- Name: saga_find(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_find(of_name text, of_key text) RETURNS SETOF tidings.saga
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return query select * from saga s where s.name = of_name and s.key = of_key;
end $$;


--
-- Name: saga_lock(uuid, boolean); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_lock(of_id uuid, skips_locked boolean) RETURNS SETOF tidings.saga
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    if skips_locked then
        return query select * from saga s where s.id = of_id for update skip locked;
    else
        return query select * from saga s where s.id = of_id for update;
    end if;
end $$;


--
-- Name: saga_lock_free(uuid[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_lock_free(ids uuid[]) RETURNS SETOF tidings.saga
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return query select * from saga s where s.id = any(ids) for update skip locked;
end $$;


--
-- Name: saga_may_wait(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_may_wait(of_source text, of_id text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return exists (select from outbox o where o.must_route and o.source = of_source and o.message_id = of_id);
end $$;


--
-- Name: saga_next(text[], integer[], timestamp with time zone, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_next(names text[], versions integer[], from_due timestamp with time zone, row_limit integer) RETURNS TABLE(id uuid, due_at timestamp with time zone)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: saga_put_off(uuid, bigint, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_put_off(of_id uuid, pause_ms bigint, why text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_timers(uuid[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_timers(ids uuid[]) RETURNS TABLE(id uuid, name text, version integer, revision bigint, progress jsonb, due_at timestamp with time zone)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
begin
    return query
    select s.id, s.name, s.version, s.revision, s.progress, s.due_at
      from (select * from saga where id = any(ids) offset 0) s
     where s.request is null and s.failures = 0 and s.status in ('RUNNING', 'COMPENSATING', 'STUCK');
end $$;


--
-- Name: saga_wait_close(uuid, text, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_wait_close(of_saga uuid, of_step text, counted_position bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_wait_open(uuid, text, text, text, text[], timestamp with time zone); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_wait_open(of_saga uuid, of_name text, of_step text, of_key text, of_types text[], ends timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
begin
    perform pg_advisory_xact_lock_shared(
        hashtextextended('saga_wait'::regclass::oid::text || ' ' || of_name || ' ' || of_key, 0));
    insert into saga_wait (saga, step, name, key, types, until) values (of_saga, of_step, of_name, of_key, of_types, ends);
    return of_key is not null and (current_setting('transaction_isolation') <> 'read committed'
                                   or exists (select from saga_event_next(of_saga, of_step, 0)));
end $$;


--
-- Name: saga_wait_version(text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_wait_version(of_name text) RETURNS integer
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: saga_waiters(text, text, text, uuid, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_waiters(of_name text, of_step text, of_key text, after_saga uuid, row_limit integer) RETURNS TABLE(saga uuid, version integer, correlation_id text, is_open boolean)
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
begin
    return query
    select w.saga, coalesce(s.version, 0), coalesce(s.correlation_id, ''), w.is_open and s.version is not null
      from (select o.saga, o.is_open from saga_wait o
             where o.key = of_key and o.name = of_name and (o.step, o.saga) > (of_step, after_saga) and o.step <= of_step
             order by o.step, o.saga limit row_limit) w
      left join lateral (select a.version, a.correlation_id from saga a where a.id = w.saga offset 0) s on true;
end $$;


--
-- Name: saga_waiting_commands(text, text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.saga_waiting_commands(of_source text, ids text[]) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
begin
    return query
    select wanted.id from unnest(ids) wanted (id)
     cross join lateral (select from outbox o
                          where o.must_route and o.source = of_source and o.message_id = wanted.id limit 1) waiting;
end $$;


--
-- Name: scheduled_cancel(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.scheduled_cancel(of_source text, of_id text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    delete from scheduled where source = of_source and message_id = of_id;
    return found;
end $$;


--
-- Name: scheduled_move(integer, timestamp with time zone); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.scheduled_move(row_limit integer, from_due timestamp with time zone DEFAULT '-infinity'::timestamp with time zone) RETURNS TABLE(moved integer, looked_at timestamp with time zone, next_due timestamp with time zone)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
    count int := 0;
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now timestamptz := clock_timestamp();
begin
    if exists (select from scheduled where due_at >= from_due and due_at <= by_now)
            and pg_try_advisory_xact_lock(hashtext('tidings scheduled'), 'scheduled'::regclass::oid::int) then
        perform pg_current_xact_id();
        with due as materialized (
            select s.ctid as place, s.due_at, s.seq, octet_length(s.body) as size from scheduled s
             where s.due_at >= from_due and s.due_at <= by_now
             order by s.due_at, s.seq limit row_limit for update skip locked),
        measured as (select place, sum(size) over (order by due_at, seq rows unbounded preceding) - size as bytes_before from due),
        gone as (
            -- By ctid, which is stable while the rows are locked. The planner might turn a join into a scan of all
            -- rows.
            delete from scheduled s where s.ctid = any(array(select place from measured where bytes_before < 1048576))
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


--
-- Name: service_bindings(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_bindings() RETURNS TABLE(source text, queue text, type text, exchange text, routing_key text, saga text, origins text[], renamed_from text, is_leaving boolean, is_copied boolean, is_used boolean, is_wanted boolean, is_recent boolean)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
    with running as materialized (select * from service_running()),
    declared as materialized (
        select k.binding, bool_or(split_part(k.binding, ' ', 1) <> all(r.held)) as is_used
          from running r, unnest(r.bindings) k (binding) group by 1),
    latest as materialized (select q.source, max(q.seen_at) as seen_at from service_queue q group by 1)
    select b.source, b.queue, b.type, b.exchange, b.routing_key, q.saga, b.origins, b.renamed_from, b.is_leaving, b.is_copied,
           d.is_used is true,
           d.binding is not null or (b.seen_at > l.seen_at - interval '2 minutes'
               and not exists (select from running r where r.source = b.source or b.queue = any(r.queues))),
           b.origins is not null
               or b.seen_at > coalesce((select created_at from service_revision), now()) - interval '10 minutes'
      from service_binding b join service_queue q using (source, queue) join latest l using (source)
           left join declared d on d.binding = concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key)
     where q.is_lasting
$$;


--
-- Name: service_decide(bigint, jsonb); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_decide(read_revision bigint, decision jsonb) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
declare
    own constant service_declaration := jsonb_populate_record(null::service_declaration, decision);
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    insert into service_revision as r (revision, transport) values (read_revision + 1, own.transport)
        on conflict (singleton) do update set revision = excluded.revision, transport = excluded.transport
     where r.revision = read_revision;
    if not found then
        return false;
    end if;
    update service_declaration set is_moving = false where is_moving and own.is_moving;
    insert into service_declaration values (own.instance, own.source, own.transport, own.queues, own.held, own.bindings, own.is_moving)
        on conflict (instance) do update set held = excluded.held, is_moving = excluded.is_moving, seen_at = now();

    insert into service_queue (source, queue, saga, is_lasting)
    select distinct own.source, queue, saga, true from jsonb_populate_recordset(null::service_queue, decision -> 'recorded')
        on conflict (source, queue) do update set is_lasting = true;
    insert into service_binding as b (source, queue, type, exchange, routing_key, origins, renamed_from)
    select own.source, queue, type, exchange, routing_key, origins, renamed_from
      from jsonb_populate_recordset(null::service_binding, decision -> 'recorded')
        on conflict (source, queue, type, exchange, routing_key) do update
       set origins = excluded.origins, renamed_from = excluded.renamed_from, seen_at = excluded.seen_at;
    insert into service_link (queue, former, type)
    select queue, former, type from jsonb_populate_recordset(null::service_link, decision -> 'links')
        on conflict (queue, former, type) do update set moved_at = now();
    update service_binding set is_leaving = true
     where jsonb_exists(decision -> 'leaving', concat_ws(' ', queue, type, exchange, routing_key));
    update service_binding set is_copied = true
     where jsonb_exists(decision -> 'copied', concat_ws(' ', queue, type, exchange, routing_key));
    delete from service_binding where jsonb_exists(decision -> 'left', concat_ws(' ', queue, type, exchange, routing_key));
    -- Its progress would keep the inbox from forgetting.
    delete from inbox_consumer c
     where c.consumer in (select split_part(jsonb_array_elements_text(decision -> 'left'), ' ', 1))
       and not exists (select from service_binding b where b.queue = c.consumer);

    delete from service_dropped
     where dropped_at < now() - interval '30 days' or concat_ws(' ', queue, type, exchange, routing_key) = any(own.bindings);
    delete from service_declaration where seen_at < now() - interval '1 day';
    -- A link lasts while a copy from before the move may come, and while both queues have the type.
    delete from service_link l
     where l.moved_at < least(now() - interval '30 days', (select forgotten_before from inbox_horizon))
       and (select count(distinct b.queue) from service_binding b where b.type = l.type and b.queue in (l.queue, l.former)) < 2;
    return true;
end $$;


--
-- Name: service_hand_over(bigint[], text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_hand_over(ids bigint[], heir text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    delete from unhandled u
     where u.id = any(ids) and u.queue <> heir
       and exists (select from unhandled o where o.queue = heir and o.source = u.source and o.message_id = u.message_id);
    update unhandled u set state = 'RETRY', due_at = clock_timestamp(), attempts = 0, ended = 0, awaits_version_since = null
     where u.id = any(ids) and u.state in ('RETRY', 'DEAD') and u.reason = 'unknown-type';
    update unhandled u
       set queue = heir, claim = u.claim + 1,
           due_at = case when u.state = 'RETRY' then greatest(u.due_at, clock_timestamp()) end
     where u.id = any(ids) and u.queue <> heir;
    update unhandled u set leads = false
     where u.queue = heir and u.subject = any(array(select m.subject from unhandled m where m.id = any(ids)))
       and u.blocks and u.state <> 'DISCARDED' and u.leads;
end $$;


--
-- Name: service_past(text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_past(of_instance text) RETURNS jsonb
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
begin
    perform set_config('synchronous_commit', 'off', true), set_config('idle_in_transaction_session_timeout', '4s', true);
    update service_declaration set seen_at = now() where instance = of_instance;
    return (
        with bindings as materialized (select * from service_bindings()),
        changed as (select queue from bindings where not is_used
                    union select unnest(array[queue, former]) from service_link
                    union select queue from service_dropped),
        stored as (
            select distinct c.queue, u.type
              from changed c,
                   lateral ((select type from unhandled where queue = c.queue and state = 'RETRY' limit 1000)
                            union all
                            (select type from unhandled
                              where queue = c.queue and state = 'DEAD' and awaits_version_since is not null limit 1000)
                            union all
                            (select type from (select type, state from unhandled where queue = c.queue
                                                order by source, message_id limit 1000) f where state <> 'DISCARDED')) u)
        select jsonb_build_object(
            'revision', (select revision from service_revision),
            'transport', (select transport from service_revision),
            'bindings', (select jsonb_agg(b order by queue, type, exchange, routing_key) from bindings b),
            'instances', (select jsonb_agg(to_jsonb(r) - 'bindings') from service_running() r),
            'links', (select jsonb_agg(l) from service_link l),
            'stored', (select jsonb_agg(s) from stored s),
            'queues', (select jsonb_agg(queue) from service_queue where is_lasting),
            'paused', (select jsonb_agg(queue) from subscription_pause),
            'dropped', (select jsonb_agg(queue) from service_dropped)));
end $$;


--
-- Name: service_report(jsonb, jsonb); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_report(of_instance jsonb, measurements jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET lock_timeout TO '5s'
    AS $$
declare
    own constant service_instance := jsonb_populate_record(null::service_instance, of_instance);
    has_silent boolean;
begin
    -- Writers take turns, so they cannot deadlock. An instance that freezes before its commit loses its turn.
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings trends'), hashtext(current_schema()));
    insert into service_instance as i (name, source, host, tidings_version, application_version, queues, report, is_stopped)
    values (own.name, own.source, own.host, own.tidings_version, own.application_version, own.queues, own.report,
            own.is_stopped)
        on conflict (name) do update set report = excluded.report, is_stopped = excluded.is_stopped, seen_at = now()
     where i.report < excluded.report;
    if not found then
        return;
    end if;
    has_silent := exists (select from outbox_relay r
                           where r.expires_at > now() and not exists (select from service_instance i where i.name = r.owner));

    with stored as materialized (
        -- Reads a bounded number of retries and blocked messages, so the age of a larger backlog is a minimum.
        select q.queue,
               (select min(least(nullif(u.time, 'epoch'), u.came_at))
                  from ((select time, came_at from unhandled where state = 'RETRY' and queue = q.queue limit 200)
                        union all
                        (select time, came_at from unhandled where state = 'BEHIND' and queue = q.queue limit 200)) u) as since
          from unnest(own.queues) q (queue)),
    taken as materialized (
        select now() - m.ago_ms * interval '1 millisecond' as at, m.queues
          from jsonb_to_recordset(measurements) m (ago_ms bigint, queues jsonb)),
    of_queues as (
        select t.at, s.queue, c.handled, c.failed, c.parked,
               greatest(c.oldest_ms, case when s.since < t.at then extract(epoch from t.at - s.since) * 1000 end) as oldest_ms
          from taken t, stored s,
               jsonb_to_record(coalesce(t.queues -> s.queue, '{"handled": 0, "failed": 0, "parked": 0, "oldest_ms": 0}'))
                   c (handled bigint, failed bigint, parked bigint, oldest_ms bigint)),
    counted as (
        select * from of_queues
        union all
        -- The zero of one queue must not hide that the age of another is unknown.
        select at, '', sum(handled), sum(failed), sum(parked),
               case when max(oldest_ms) > 0 or every(oldest_ms is not null) then max(oldest_ms) end
          from of_queues group by at
        union all
        select at, '', 0, 0, 0, 0 from taken where cardinality(own.queues) = 0)
    insert into service_trend as t
    select b.minutes, date_bin(b.minutes * interval '1 minute', c.at, 'epoch'), c.queue,
           sum(c.handled), sum(c.failed), sum(c.parked),
           case when max(c.oldest_ms) > 0 or every(c.oldest_ms is not null) then max(c.oldest_ms) end, has_silent
      from counted c, (values (1), (30), (180)) b (minutes)
     group by 1, 2, 3
        on conflict (minutes, since, queue) do update
       set handled = t.handled + excluded.handled, failed = t.failed + excluded.failed,
           parked = t.parked + excluded.parked, -- The zero of an idle instance must not hide that another knows no age.
           oldest_ms = coalesce(nullif(greatest(t.oldest_ms, excluded.oldest_ms), 0), t.oldest_ms + excluded.oldest_ms),
           is_partial = t.is_partial or excluded.is_partial
     where excluded.handled + excluded.failed + excluded.parked > 0 or excluded.is_partial > t.is_partial
        or excluded.oldest_ms > coalesce(t.oldest_ms, 0) or (t.oldest_ms = 0 and excluded.oldest_ms is null);

    -- Each period is compared with the one before it.
    delete from service_trend where minutes = 1 and since < now() - interval '2 hours';
    delete from service_trend where minutes = 30 and since < now() - interval '48 hours';
    delete from service_trend where minutes = 180 and since < now() - interval '336 hours';
    delete from service_instance where seen_at < now() - interval '1 day';
end $$;


--
-- Name: service_running(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_running() RETURNS TABLE(instance text, source text, transport text, queues text[], held text[], bindings text[], is_moving boolean, seen_at timestamp with time zone)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
    select d.instance, d.source, d.transport, d.queues, d.held, d.bindings, d.is_moving, d.seen_at
      from service_declaration d
     where d.seen_at > now() - interval '25 seconds'
        or exists (select from outbox_relay r where r.owner = d.instance and r.expires_at > now())
    union all
    select r.owner, coalesce(i.source, ''), '', coalesce(i.queues, b.queues, '{}'), '{}', coalesce(b.bindings, '{}'), false, now()
      from outbox_relay r left join service_instance i on i.name = r.owner,
           lateral (select array_agg(distinct queue) as queues,
                           array_agg(concat_ws(' ', queue, type, exchange, routing_key)) as bindings
                      from service_binding s
                     where s.seen_at > now() - interval '3 minutes' and (i.name is null or s.queue = any(i.queues))) b
     where r.expires_at > now() and i.is_stopped is not true
       and not exists (select from service_declaration d where d.instance = r.owner)
$$;


--
-- Name: service_strays(text, text, text, text, text[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_strays(of_queue text, of_type text, of_exchange text, of_key text, going text[] DEFAULT '{}'::text[]) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
    select u.id from unhandled u
     where u.queue = of_queue and u.state <> 'DISCARDED'
       and (u.type = of_type
            or (u.exchange = of_exchange and u.reason = 'unknown-type' and (of_type = '' or u.routing_key = of_key)))
       and not exists (select from service_binding b
                        where b.queue = of_queue and (b.type, b.exchange, b.routing_key) <> (of_type, of_exchange, of_key)
                          and concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key) <> all(going)
                          and (b.type = u.type
                               or (b.type = '' and b.exchange = u.exchange and u.reason is distinct from 'unknown-type')))
$$;


--
-- Name: service_sweep(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_sweep() RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
declare
    stray record;
    swept int := 0;
begin
    for stray in
        select u.id, u.queue, u.subject, s.why
          from (select id, d.why from service_dropped d, service_strays(d.queue, d.type, d.exchange, d.routing_key) id
                 where not exists (select from service_binding b where b.queue = d.queue and b.type = d.type
                                      and b.exchange = d.exchange and b.routing_key = d.routing_key)
                 limit 200) s
               join unhandled u using (id)
         order by u.queue, u.subject, u.id
    loop
        perform lock_subject(stray.queue, stray.subject);
        update unhandled u
           set state = 'DEAD', due_at = null, claim = u.claim + 1, reason = coalesce(u.reason, 'unknown-type'),
               detail = coalesce(u.detail, 'its handler was removed'),
               first_failure = coalesce(u.first_failure, now()), last_failure = coalesce(u.last_failure, now())
         where u.id = stray.id and u.state <> 'DISCARDED';
        swept := swept + unhandled_discard(stray.id, stray.why)::int;
    end loop;
    return swept;
end $$;


--
-- Name: service_unbind(text, text, text, text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.service_unbind(of_queue text, of_type text, of_exchange text, of_key text, why_discarded text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '5s'
    AS $$
begin
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    if exists (select from service_running() r where concat_ws(' ', of_queue, of_type, of_exchange, of_key) = any(r.bindings)) then
        return false;
    end if;
    update service_revision set revision = revision + 1 where singleton;
    delete from service_binding where (queue, type, exchange, routing_key) = (of_queue, of_type, of_exchange, of_key);
    if why_discarded is not null then
        insert into service_dropped values (of_queue, of_type, of_exchange, of_key, why_discarded) on conflict do nothing;
    end if;
    return true;
end $$;


--
-- Name: store_due_work(text[], timestamp with time zone, bigint, boolean, text[], integer[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.store_due_work(of_queues text[], from_due timestamp with time zone, within_ms bigint, with_behind boolean, saga_names text[], saga_versions integer[]) RETURNS TABLE(looked_at timestamp with time zone, queues text[], has_sagas boolean, has_scheduled boolean, has_outbox boolean)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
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


--
-- Name: store_fail(text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.store_fail(why text) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    raise exception '%', why;
end $$;


--
-- Name: store_raise_sequences(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.store_raise_sequences() RETURNS SETOF text
    LANGUAGE plpgsql SECURITY DEFINER
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    SET lock_timeout TO '0'
    SET search_path TO 'tidings', 'pg_temp'
    AS $_$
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
end $_$;


--
-- Name: store_version(); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.store_version() RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$select 32$$;


--
-- Name: troubles(integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.troubles(bound integer) RETURNS TABLE(code text, name text, rows bigint, waited bigint, why text, subjects bigint)
    LANGUAGE sql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: try_lock_subject(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.try_lock_subject(queue text, subject text) RETURNS boolean
    LANGUAGE sql
    SET search_path TO 'tidings', '$user', 'public'
    AS $$
    select pg_try_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;


--
-- Name: unhandled; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.unhandled (
    id bigint NOT NULL,
    queue text NOT NULL,
    state text NOT NULL,
    source text,
    message_id text,
    "time" timestamp with time zone,
    type text,
    subject text,
    correlation_id text,
    blocks boolean NOT NULL,
    leads boolean DEFAULT false NOT NULL,
    due_at timestamp with time zone,
    claim bigint DEFAULT 0 NOT NULL,
    attempts integer NOT NULL,
    ended integer NOT NULL,
    replays integer DEFAULT 0 NOT NULL,
    replay uuid,
    came_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    first_failure timestamp with time zone,
    last_failure timestamp with time zone,
    reason text,
    awaits_version_since timestamp with time zone,
    detail text,
    exception text,
    stack text,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    properties jsonb NOT NULL,
    body bytea NOT NULL,
    edited_body bytea,
    discarded_at timestamp with time zone,
    discard_reason text,
    CONSTRAINT unhandled_check CHECK (((NOT blocks) OR (subject IS NOT NULL))),
    CONSTRAINT unhandled_check1 CHECK (((state = 'RETRY'::text) = (due_at IS NOT NULL))),
    CONSTRAINT unhandled_check2 CHECK (((state = 'DISCARDED'::text) = ((discarded_at IS NOT NULL) AND (discard_reason IS NOT NULL)))),
    CONSTRAINT unhandled_state_check CHECK ((state = ANY (ARRAY['RETRY'::text, 'BEHIND'::text, 'DEAD'::text, 'DISCARDED'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE ONLY tidings.unhandled ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: unhandled_claim(text, boolean, integer, bigint, timestamp with time zone); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_claim(wanted_queue text, is_suspect boolean, row_limit integer, lease_ms bigint, from_due timestamp with time zone DEFAULT '-infinity'::timestamp with time zone) RETURNS SETOF tidings.unhandled
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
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


--
-- Name: unhandled_discard(bigint, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_discard(wanted bigint, why text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: unhandled_due(text, timestamp with time zone, timestamp with time zone); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_due(of_queue text, from_innocent timestamp with time zone, from_suspect timestamp with time zone) RETURNS TABLE(looked_at timestamp with time zone, innocent timestamp with time zone, suspect timestamp with time zone)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
declare
    -- Variables, because the planner simplifies a comparison with a constant and then finds no index for it.
    no constant boolean := false;
    yes constant boolean := true;
begin
    return query
    select clock_timestamp(),
           -- Not min(): while the table is small, the planner may scan all later rows for it.
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = no and u.due_at >= from_innocent
             order by u.due_at limit 1),
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = yes and u.due_at >= from_suspect
             order by u.due_at limit 1);
end $$;


--
-- Name: unhandled_due_queues(text[], timestamp with time zone, bigint, boolean); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_due_queues(of_queues text[], from_due timestamp with time zone, within_ms bigint, with_behind boolean) RETURNS TABLE(looked_at timestamp with time zone, queues text[])
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: unhandled_fail(text, bigint, integer, integer, text, text, text, text, boolean, bigint, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_fail(new_state text, delay_ms bigint, attempts_begun integer, attempts_ended integer, why text, told text, class text, trace text, awaits_version boolean, failed bigint, token bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: unhandled_is_blocked(text, text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_is_blocked(of_queue text, of_subject text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    return (select u.id from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject
               and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.id desc limit 1) is not null;
end $$;


--
-- Name: unhandled_next(text, text, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_next(of_queue text, of_subject text, none_up_to bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: unhandled_promote(text, text, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_promote(of_queue text, after_subject text, subject_limit integer) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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


--
-- Name: unhandled_purge(bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_purge(retention_ms bigint) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
    purged int;
    -- A variable, because a comparison with a volatile function cannot use an index.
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


--
-- Name: unhandled_recall(text, text[], bigint, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_recall(of_queue text, known_types text[], after_id bigint, row_limit integer) RETURNS TABLE(recalled bigint, last_id bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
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


--
-- Name: unhandled_release(bigint[], bigint[]); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_release(ids bigint[], tokens bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    update unhandled u set due_at = clock_timestamp(), attempts = u.attempts - 1, claim = u.claim + 1
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;


--
-- Name: unhandled_renew(bigint[], bigint[], bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_renew(ids bigint[], tokens bigint[], lease_ms bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    update unhandled u set due_at = clock_timestamp() + lease_ms * interval '1 ms'
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;


--
-- Name: unhandled_retry_now(text, bigint, text, timestamp with time zone, bigint, integer); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_retry_now(of_queue text, within_ms bigint, but_for text, after_failure timestamp with time zone, after_id bigint, row_limit integer) RETURNS TABLE(retried integer, looked_at integer, last_failure timestamp with time zone, last_id bigint)
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_sort TO 'off'
    AS $$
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
    -- Only retries have due_at. With a condition on the state, the planner might read all of unhandled_failed.
    update unhandled u set due_at = clock_timestamp()
     where u.id = any(array(select l.id from unhandled l
                             where l.id = any(ids) and l.attempts = l.ended
                               and l.due_at > clock_timestamp() and l.reason <> but_for
                               for update skip locked));
    get diagnostics retried = row_count;
    return next;
end $$;


--
-- Name: unhandled_settle(bigint, bigint); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.unhandled_settle(settled bigint, token bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_hashjoin TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
    gone unhandled;
    level text := current_setting('transaction_isolation');
begin
    if level not in ('read committed', 'read uncommitted') then
        raise exception 'a handler''s transaction is %, and may not see which messages wait for this one: '
                'have it begin READ COMMITTED (docs/guide/delivery-guarantees.md)', level
            using errcode = 'invalid_transaction_state';
    end if;
    -- Only by its key. With a condition on the state, the planner may read all of unhandled_due if it was empty when
    -- analyzed.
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


--
-- Name: work_due(text); Type: FUNCTION; Schema: tidings; Owner: -
--

CREATE FUNCTION tidings.work_due(queue_schema text DEFAULT 'tidings_broker'::text) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET search_path TO 'tidings', '$user', 'public'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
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
        select t.name into last_used from service_topology t
         where t.kind = 'broker' and t.transport = 'postgresql' order by t.seen_at desc limit 1;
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
                  and (u.leads or not u.blocks or not exists (
                          select from unhandled before
                           where before.queue = u.queue and before.subject = u.subject and before.blocks
                             and before.state <> 'DISCARDED' and before.id < u.id))
                limit most) retries)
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
end $_$;


--
-- Name: effect; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.effect (
    what text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: effect_at_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.effect_at_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: effect_at_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.effect_at_seq OWNED BY public.effect.at;


--
-- Name: announcement; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.announcement (
    application text NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    version text NOT NULL,
    contract text NOT NULL,
    since timestamp with time zone NOT NULL
);


--
-- Name: archive; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive (
    created_at timestamp with time zone NOT NULL,
    lane smallint NOT NULL,
    id bigint NOT NULL,
    sent_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    is_promised boolean NOT NULL,
    subject text,
    must_route boolean NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    message_id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    content_type text NOT NULL,
    correlation_id text NOT NULL,
    traceparent text,
    tracestate text,
    body bytea
)
WITH (autovacuum_vacuum_scale_factor='0.05');


--
-- Name: archive_instance; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_instance (
    instance text NOT NULL,
    passed jsonb NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: archive_loss; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_loss (
    queue text NOT NULL,
    source text NOT NULL,
    messages bigint DEFAULT 0 NOT NULL,
    settled_until timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);


--
-- Name: archive_outside; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_outside (
    type text NOT NULL
);


--
-- Name: archive_place; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_place (
    kind text NOT NULL,
    name text NOT NULL,
    address text NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: archive_queue; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_queue (
    queue text NOT NULL,
    evidence text NOT NULL,
    ordering text NOT NULL,
    takes_lists boolean NOT NULL,
    passed timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    moved_at timestamp with time zone DEFAULT now() NOT NULL,
    proves_since timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    holds_saga text,
    holds_saga_until timestamp with time zone,
    missing jsonb DEFAULT '{}'::jsonb NOT NULL,
    bound_since timestamp with time zone
);


--
-- Name: archive_state; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.archive_state (
    singleton boolean DEFAULT true NOT NULL,
    retention interval NOT NULL,
    without_bodies text[] NOT NULL,
    sources text[] NOT NULL,
    archived tstzmultirange NOT NULL,
    stable tstzmultirange NOT NULL,
    CONSTRAINT archive_state_singleton_check CHECK (singleton)
);


--
-- Name: event_appended; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_appended (
    stream_type text NOT NULL,
    stream_id text NOT NULL,
    id text NOT NULL,
    version bigint NOT NULL
);


--
-- Name: event_definition; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_definition (
    projection text NOT NULL,
    number integer NOT NULL,
    types text[] NOT NULL
);


--
-- Name: event_parked; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_parked (
    projection text NOT NULL,
    shard integer NOT NULL,
    stream_type text NOT NULL,
    stream_id text NOT NULL,
    version bigint NOT NULL,
    why text NOT NULL,
    is_wanted boolean NOT NULL,
    awaited text,
    retries integer DEFAULT 0 NOT NULL
);


--
-- Name: event_position; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.event_position
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: event_projection; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_projection (
    name text NOT NULL,
    shard integer NOT NULL,
    shards integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    owner text,
    epoch bigint DEFAULT 0 NOT NULL,
    expires_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    family text NOT NULL,
    is_live boolean NOT NULL,
    is_retired boolean DEFAULT false NOT NULL,
    views text[] NOT NULL,
    tables text[] NOT NULL,
    halts_at bigint,
    halts_until timestamp with time zone,
    attempted bigint,
    attempts integer DEFAULT 0 NOT NULL
)
WITH (fillfactor='50');


--
-- Name: event_projector; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_projector (
    projection text NOT NULL,
    owner text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    types text[] NOT NULL
);


--
-- Name: event_state; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_state (
    stream_type text NOT NULL,
    stream_id text NOT NULL,
    version bigint NOT NULL,
    shape text NOT NULL,
    state text NOT NULL
);


--
-- Name: event_stream; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_stream (
    type text NOT NULL,
    id text NOT NULL,
    version bigint NOT NULL
)
WITH (fillfactor='70');


--
-- Name: event_tag; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.event_tag (
    tag text NOT NULL,
    "position" bigint NOT NULL,
    type text NOT NULL
);


--
-- Name: inbox; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
)
PARTITION BY RANGE ("time");


--
-- Name: inbox_20270107; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_20270107 (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_20270108; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_20270108 (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_20270109; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_20270109 (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_20270110; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_20270110 (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_20270111; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_20270111 (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_consumer; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_consumer (
    consumer text NOT NULL,
    progress timestamp with time zone NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: inbox_horizon; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_horizon (
    forgotten_before timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    singleton boolean DEFAULT true NOT NULL,
    CONSTRAINT inbox_horizon_singleton_check CHECK (singleton)
);


--
-- Name: inbox_rest; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_rest (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: inbox_untimed; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.inbox_untimed (
    consumer text NOT NULL,
    source text NOT NULL,
    id text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    handled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    run text
);


--
-- Name: instance_trouble; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.instance_trouble (
    instance text NOT NULL,
    codes text[] NOT NULL,
    names text[] NOT NULL,
    counts bigint[] NOT NULL,
    ages bigint[] NOT NULL,
    reasons text[] NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');


--
-- Name: message_history; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
)
PARTITION BY LIST (day);


--
-- Name: message_history_0; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_0 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_1; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_1 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_2; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_2 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_3; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_3 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_4; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_4 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_5; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_5 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_6; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_6 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: message_history_7; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.message_history_7 (
    day smallint NOT NULL,
    at timestamp with time zone NOT NULL,
    message_id text NOT NULL,
    correlation_id text,
    causation_id text,
    type text,
    subject text,
    event text NOT NULL,
    place text NOT NULL,
    attempt integer NOT NULL,
    detail text
);


--
-- Name: operator_audit; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.operator_audit (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    who text NOT NULL,
    what text NOT NULL,
    about text NOT NULL,
    why text NOT NULL,
    count bigint NOT NULL,
    job uuid
);


--
-- Name: operator_audit_id_seq; Type: SEQUENCE; Schema: tidings; Owner: -
--

ALTER TABLE tidings.operator_audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME tidings.operator_audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: operator_job; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.operator_job (
    id uuid NOT NULL,
    verb text NOT NULL,
    state text NOT NULL,
    attended boolean NOT NULL,
    about text NOT NULL,
    ids bigint[],
    queue text,
    type text,
    subject text,
    reason text,
    exception text,
    older_than_ms bigint,
    younger_than_ms bigint,
    as_of timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    counted_to bigint DEFAULT 0 NOT NULL,
    total bigint DEFAULT 0 NOT NULL,
    queues text[] DEFAULT '{}'::text[] NOT NULL,
    who text NOT NULL,
    why text DEFAULT ''::text NOT NULL,
    per_second integer NOT NULL,
    stop_above double precision NOT NULL,
    taken bigint DEFAULT 0 NOT NULL,
    settled bigint DEFAULT 0 NOT NULL,
    changed bigint DEFAULT 0 NOT NULL,
    failed bigint DEFAULT 0 NOT NULL,
    run uuid DEFAULT gen_random_uuid() NOT NULL,
    changed_before bigint DEFAULT 0 NOT NULL,
    failed_before bigint DEFAULT 0 NOT NULL,
    on_trial boolean DEFAULT true NOT NULL,
    waits_for bigint,
    stop text,
    error text,
    errors integer DEFAULT 0 NOT NULL,
    started_at timestamp with time zone,
    run_at timestamp with time zone,
    moved_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT operator_job_state_check CHECK ((state = ANY (ARRAY['COUNTING'::text, 'COUNTED'::text, 'RUNNING'::text, 'STOPPED'::text, 'DONE'::text, 'CANCELLED'::text]))),
    CONSTRAINT operator_job_verb_check CHECK ((verb = ANY (ARRAY['REPLAY'::text, 'DISCARD'::text])))
)
WITH (fillfactor='50');


--
-- Name: operator_job_letters; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.operator_job_letters (
    job uuid NOT NULL,
    place bigint NOT NULL,
    ids bigint[] NOT NULL
);


--
-- Name: operator_note; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.operator_note (
    key text NOT NULL,
    value text NOT NULL,
    written_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: outbox; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox (
    lane smallint NOT NULL,
    id bigint NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    subject text,
    must_route boolean NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    message_id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    content_type text NOT NULL,
    correlation_id text NOT NULL,
    traceparent text,
    tracestate text,
    body bytea NOT NULL,
    held_until timestamp with time zone,
    reason text,
    attempts smallint DEFAULT 0 NOT NULL,
    given_up_at timestamp with time zone,
    ticket bigint,
    reserved_until timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_insert_scale_factor='0', autovacuum_vacuum_insert_threshold='50000', autovacuum_analyze_scale_factor='0', autovacuum_analyze_threshold='50000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE ONLY tidings.outbox ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: outbox_floor; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox_floor (
    lane smallint NOT NULL,
    id bigint NOT NULL,
    epoch bigint NOT NULL,
    origin text NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');


--
-- Name: outbox_id_0; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_0
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_1; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_1
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_10; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_10
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_11; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_11
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_12; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_12
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_13; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_13
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_14; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_14
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_15; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_15
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_16; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_16
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_17; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_17
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_18; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_18
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_19; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_19
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_2; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_2
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_20; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_20
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_21; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_21
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_22; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_22
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_23; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_23
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_24; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_24
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_25; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_25
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_26; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_26
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_27; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_27
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_28; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_28
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_29; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_29
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_3; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_3
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_30; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_30
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_31; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_31
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_32; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_32
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_33; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_33
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_34; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_34
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_35; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_35
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_36; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_36
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_37; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_37
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_38; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_38
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_39; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_39
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_4; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_4
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_40; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_40
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_41; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_41
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_42; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_42
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_43; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_43
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_44; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_44
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_45; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_45
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_46; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_46
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_47; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_47
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_48; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_48
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_49; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_49
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_5; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_5
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_50; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_50
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_51; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_51
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_52; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_52
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_53; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_53
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_54; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_54
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_55; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_55
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_56; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_56
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_57; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_57
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_58; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_58
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_59; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_59
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_6; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_6
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_60; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_60
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_61; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_61
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_62; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_62
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_63; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_63
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_7; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_7
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_8; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_8
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_id_9; Type: SEQUENCE; Schema: tidings; Owner: -
--

CREATE SEQUENCE tidings.outbox_id_9
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: outbox_lane; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox_lane (
    lane smallint NOT NULL,
    owner text,
    epoch bigint DEFAULT 0 NOT NULL,
    expires_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');


--
-- Name: outbox_relay; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox_relay (
    owner text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    shares boolean DEFAULT true NOT NULL,
    knows_reservations boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');


--
-- Name: outbox_route; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox_route (
    type text NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    reached_at timestamp with time zone,
    is_reached boolean NOT NULL,
    missed bigint DEFAULT 0 NOT NULL,
    missed_at timestamp with time zone,
    kept bigint DEFAULT 0 NOT NULL,
    kept_bytes bigint DEFAULT 0 NOT NULL,
    lost bigint DEFAULT 0 NOT NULL,
    is_dismissed boolean DEFAULT false NOT NULL,
    stays_dismissed boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50');


--
-- Name: outbox_unrouted; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.outbox_unrouted (
    id bigint NOT NULL,
    kept_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    route_key text NOT NULL,
    lane smallint NOT NULL,
    subject text,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    message_id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    content_type text NOT NULL,
    correlation_id text NOT NULL,
    traceparent text,
    tracestate text,
    body bytea NOT NULL
);


--
-- Name: outbox_unrouted_id_seq; Type: SEQUENCE; Schema: tidings; Owner: -
--

ALTER TABLE tidings.outbox_unrouted ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME tidings.outbox_unrouted_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: personal_key; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.personal_key (
    person text NOT NULL,
    id uuid NOT NULL,
    master text NOT NULL,
    wrapped text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: recurrence; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.recurrence (
    source text NOT NULL,
    name text NOT NULL,
    last_tick timestamp with time zone NOT NULL,
    next_tick timestamp with time zone NOT NULL
);


--
-- Name: saga_event_position_seq; Type: SEQUENCE; Schema: tidings; Owner: -
--

ALTER TABLE tidings.saga_event ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME tidings.saga_event_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: saga_step; Type: VIEW; Schema: tidings; Owner: -
--

CREATE VIEW tidings.saga_step AS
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
   FROM (tidings.saga s
     CROSS JOIN LATERAL jsonb_to_recordset((s.progress -> 'steps'::text)) step(name text, phase text, commands integer, unanswered integer, round integer, uncertain boolean, done boolean, sent_at timestamp with time zone, waiting_for text, wake_at timestamp with time zone, extended boolean));


--
-- Name: saga_transition; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga_transition (
    saga uuid NOT NULL,
    revision bigint NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL,
    cause_id text,
    from_status text,
    to_status text NOT NULL,
    steps text NOT NULL,
    changed jsonb
);


--
-- Name: saga_wait; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga_wait (
    saga uuid NOT NULL,
    step text NOT NULL,
    name text NOT NULL,
    key text,
    types text[] NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    until timestamp with time zone,
    is_open boolean DEFAULT true NOT NULL,
    counted bytea,
    seen bigint DEFAULT 0 NOT NULL,
    late integer DEFAULT 0 NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='5000');


--
-- Name: saga_wait_step; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.saga_wait_step (
    name text NOT NULL,
    version integer NOT NULL,
    step text NOT NULL,
    types text[] NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: scheduled; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.scheduled (
    source text NOT NULL,
    message_id text NOT NULL,
    due_at timestamp with time zone NOT NULL,
    seq bigint NOT NULL,
    lane smallint NOT NULL,
    subject text,
    must_route boolean NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    type text NOT NULL,
    "time" timestamp with time zone NOT NULL,
    content_type text NOT NULL,
    correlation_id text NOT NULL,
    traceparent text,
    tracestate text,
    body bytea NOT NULL
);


--
-- Name: scheduled_seq_seq; Type: SEQUENCE; Schema: tidings; Owner: -
--

ALTER TABLE tidings.scheduled ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME tidings.scheduled_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: service_binding; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_binding (
    source text NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    origins text[],
    renamed_from text,
    is_leaving boolean DEFAULT false NOT NULL,
    is_copied boolean DEFAULT false NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expected tstzmultirange DEFAULT '{}'::tstzmultirange NOT NULL
);


--
-- Name: service_broker_note; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_broker_note (
    key text NOT NULL,
    value text NOT NULL
);


--
-- Name: service_declaration; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_declaration (
    instance text NOT NULL,
    source text NOT NULL,
    transport text NOT NULL,
    queues text[] NOT NULL,
    held text[] NOT NULL,
    bindings text[] NOT NULL,
    is_moving boolean NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: service_dropped; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_dropped (
    queue text NOT NULL,
    type text NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    why text NOT NULL,
    dropped_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: service_instance; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_instance (
    name text NOT NULL,
    source text NOT NULL,
    host text,
    tidings_version text,
    application_version text,
    queues text[] NOT NULL,
    report bigint NOT NULL,
    is_stopped boolean NOT NULL,
    started_at timestamp with time zone DEFAULT now() NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: service_link; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_link (
    queue text NOT NULL,
    former text NOT NULL,
    type text NOT NULL,
    moved_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: service_publication; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_publication (
    source text NOT NULL,
    type text NOT NULL,
    kind text NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    is_observed boolean NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: service_queue; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_queue (
    source text NOT NULL,
    queue text NOT NULL,
    saga text,
    is_lasting boolean NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: service_revision; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_revision (
    singleton boolean DEFAULT true NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    transport text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT service_revision_singleton_check CHECK (singleton)
);


--
-- Name: service_saga_step; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_saga_step (
    saga text NOT NULL,
    version integer NOT NULL,
    "position" integer NOT NULL,
    step text NOT NULL,
    stage integer NOT NULL,
    command text,
    compensation text,
    is_conditional boolean NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: service_topology; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_topology (
    kind text NOT NULL,
    name text NOT NULL,
    transport text NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    lost_since timestamp with time zone,
    lost_until timestamp with time zone
);


--
-- Name: service_trend; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.service_trend (
    minutes integer NOT NULL,
    since timestamp with time zone NOT NULL,
    queue text NOT NULL,
    handled bigint NOT NULL,
    failed bigint NOT NULL,
    parked bigint NOT NULL,
    oldest_ms bigint,
    is_partial boolean NOT NULL
)
WITH (fillfactor='70');


--
-- Name: subscription_pause; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.subscription_pause (
    queue text NOT NULL,
    why text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: tidings_schema_history; Type: TABLE; Schema: tidings; Owner: -
--

CREATE TABLE tidings.tidings_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);


--
-- Name: unhandled_id_seq; Type: SEQUENCE; Schema: tidings; Owner: -
--

ALTER TABLE tidings.unhandled ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME tidings.unhandled_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: inbox_20270107; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');


--
-- Name: inbox_20270108; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');


--
-- Name: inbox_20270109; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');


--
-- Name: inbox_20270110; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');


--
-- Name: inbox_20270111; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');


--
-- Name: inbox_rest; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_rest DEFAULT;


--
-- Name: inbox_untimed; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox ATTACH PARTITION tidings.inbox_untimed FOR VALUES FROM (MINVALUE) TO ('1970-01-01 00:00:00.000001+00');


--
-- Name: message_history_0; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_0 FOR VALUES IN ('0');


--
-- Name: message_history_1; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_1 FOR VALUES IN ('1');


--
-- Name: message_history_2; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_2 FOR VALUES IN ('2');


--
-- Name: message_history_3; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_3 FOR VALUES IN ('3');


--
-- Name: message_history_4; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_4 FOR VALUES IN ('4');


--
-- Name: message_history_5; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_5 FOR VALUES IN ('5');


--
-- Name: message_history_6; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_6 FOR VALUES IN ('6');


--
-- Name: message_history_7; Type: TABLE ATTACH; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.message_history ATTACH PARTITION tidings.message_history_7 FOR VALUES IN ('7');


--
-- Name: effect at; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.effect ALTER COLUMN at SET DEFAULT nextval('public.effect_at_seq'::regclass);


--
-- Data for Name: effect; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.effect VALUES ('ada 1', 1);
INSERT INTO public.effect VALUES ('ada 2', 2);
INSERT INTO public.effect VALUES ('ada 3', 4);
INSERT INTO public.effect VALUES ('erased 1', 5);
INSERT INTO public.effect VALUES ('handled 1', 6);
INSERT INTO public.effect VALUES ('handled 2', 7);
INSERT INTO public.effect VALUES ('handled 3', 8);
INSERT INTO public.effect VALUES ('completed reserved', 9);
INSERT INTO public.effect VALUES ('compensated reserved', 10);
INSERT INTO public.effect VALUES ('running reserved', 11);
INSERT INTO public.effect VALUES ('overdue reserved', 12);
INSERT INTO public.effect VALUES ('stuck reserved', 13);
INSERT INTO public.effect VALUES ('unwanted reserved', 14);
INSERT INTO public.effect VALUES ('cancelled reserved', 15);
INSERT INTO public.effect VALUES ('compensating reserved', 16);
INSERT INTO public.effect VALUES ('completed charged', 17);
INSERT INTO public.effect VALUES ('compensated released', 18);
INSERT INTO public.effect VALUES ('cancelled released', 19);


--
-- Data for Name: announcement; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'commands', 'order.charge', '1.0.0', '{
  "type" : "order.charge",
  "version" : "1.0.0",
  "kind" : "command",
  "exchange" : "order.commands",
  "routingKey" : "order.charge",
  "subject" : "order",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Charge",
    "x-complete" : true,
    "definitions" : {
      "Charge" : {
        "type" : "object",
        "properties" : {
          "order" : {
            "type" : "string"
          }
        },
        "required" : [ "order" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "ab822f35d26112f7a21a66087c327b3d9de569faba4af3b08eac0edc3f61fa6a"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'commands', 'order.release', '1.0.0', '{
  "type" : "order.release",
  "version" : "1.0.0",
  "kind" : "command",
  "exchange" : "order.commands",
  "routingKey" : "order.release",
  "subject" : "order",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Release",
    "x-complete" : true,
    "definitions" : {
      "Release" : {
        "type" : "object",
        "properties" : {
          "order" : {
            "type" : "string"
          }
        },
        "required" : [ "order" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "0582a3b8d8a8ab0cfee81a06f63725863e6d8075ec2d8488dbcfbe18819f3279"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'commands', 'order.reserve', '1.0.0', '{
  "type" : "order.reserve",
  "version" : "1.0.0",
  "kind" : "command",
  "exchange" : "order.commands",
  "routingKey" : "order.reserve",
  "subject" : "order",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Reserve",
    "x-complete" : true,
    "definitions" : {
      "Reserve" : {
        "type" : "object",
        "properties" : {
          "order" : {
            "type" : "string"
          }
        },
        "required" : [ "order" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "aa5946917ebfd3dc213740eb542806877a46c6734d20952ff753f2dca89e1101"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'hold', 'cargo.stowed', '1.0.0', '', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'hold', 'toll.paid', '1.0.0', '{
  "type" : "toll.paid",
  "version" : "1.0.0",
  "kind" : "event",
  "exchange" : "toll.events",
  "routingKey" : "toll.paid",
  "subject" : "car",
  "mustRoute" : false,
  "data" : {
    "$ref" : "#/definitions/Paid",
    "x-complete" : true,
    "definitions" : {
      "Paid" : {
        "type" : "object",
        "properties" : {
          "car" : {
            "type" : "string"
          },
          "step" : {
            "type" : "integer",
            "minimum" : -2147483648,
            "maximum" : 2147483647,
            "format" : "int32"
          }
        },
        "required" : [ "car", "step" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "45e04c1070dcd49312441bbf6a7e30b6021dc836497d545155b01e6428871216"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'moves', 'parcel.moved', '1.0.0', '{
  "type" : "parcel.moved",
  "version" : "1.0.0",
  "kind" : "event",
  "exchange" : "parcel.events",
  "routingKey" : "parcel.moved",
  "subject" : "parcel",
  "mustRoute" : false,
  "data" : {
    "$ref" : "#/definitions/Moved",
    "x-complete" : true,
    "definitions" : {
      "Moved" : {
        "type" : "object",
        "properties" : {
          "parcel" : {
            "type" : "string"
          },
          "step" : {
            "type" : "integer",
            "minimum" : -2147483648,
            "maximum" : 2147483647,
            "format" : "int32"
          }
        },
        "required" : [ "parcel", "step" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "4d81951b32e327e5d5ccecf5965ed4b8b809ffcf79bfcdc26af213ffee30b861"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing', 'crossing.booked', '1.0.0', '{
  "type" : "crossing.booked",
  "version" : "1.0.0",
  "kind" : "event",
  "exchange" : "crossing.events",
  "routingKey" : "crossing.booked",
  "subject" : "crossing",
  "mustRoute" : false,
  "data" : {
    "$ref" : "#/definitions/Booked",
    "x-complete" : true,
    "definitions" : {
      "Booked" : {
        "type" : "object",
        "properties" : {
          "crossing" : {
            "type" : "string"
          }
        },
        "required" : [ "crossing" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "e05170bb3798457b6a4ceb4348fc3c10de8a6c0cd808e3b689de33e1be56609a"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.1.replies', 'tidings.nothing-to-undo', '1.0.0', '{
  "type" : "tidings.nothing-to-undo",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.nothing-to-undo",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/NothingToUndo",
    "x-complete" : true,
    "definitions" : {
      "NothingToUndo" : {
        "type" : "object",
        "properties" : { }
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "994ce8921fa26380398fadeb0c53e733071e6f2302d67b31b2d7105ceb8147c3"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.1.replies', 'tidings.saga-event', '1.0.0', '{
  "type" : "tidings.saga-event",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-event",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Look",
    "x-complete" : true,
    "definitions" : {
      "Look" : {
        "type" : "object",
        "properties" : { }
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "3a0683aaa9afdd77a35d1fbdb877c7eb8ae88f26ab00f5d6590d1fa4808fdf62"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.1.replies', 'tidings.saga-timeout', '1.0.0', '{
  "type" : "tidings.saga-timeout",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-timeout",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/SagaTimeout",
    "x-complete" : true,
    "definitions" : {
      "SagaTimeout" : {
        "type" : "object",
        "properties" : {
          "wholeSaga" : {
            "type" : "boolean"
          },
          "ranOutAt" : {
            "type" : "string",
            "format" : "date-time"
          }
        },
        "required" : [ "wholeSaga", "ranOutAt" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "7995aea224068014855f7fee2be35b3745055f7937a93902a58af4871cf10a95"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.1.replies', 'tidings.saga-wait-timeout', '1.0.0', '{
  "type" : "tidings.saga-wait-timeout",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-wait-timeout",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/TimeIsUp",
    "x-complete" : true,
    "definitions" : {
      "SagaTimeout" : {
        "type" : "object",
        "properties" : {
          "wholeSaga" : {
            "type" : "boolean"
          },
          "ranOutAt" : {
            "type" : "string",
            "format" : "date-time"
          }
        },
        "required" : [ "wholeSaga", "ranOutAt" ]
      },
      "TimeIsUp" : {
        "type" : "object",
        "properties" : {
          "saga" : {
            "type" : "string",
            "format" : "uuid"
          },
          "version" : {
            "type" : "integer",
            "minimum" : -2147483648,
            "maximum" : 2147483647,
            "format" : "int32"
          },
          "step" : {
            "type" : "string"
          },
          "timeout" : {
            "$ref" : "#/definitions/SagaTimeout"
          }
        },
        "required" : [ "saga", "version", "step", "timeout" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "f8b7bc14e6af3fd66fee6a99cb445616b4c9503fbb64f5ec03aaee31475c1f56"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.events', 'crossing.boarded', '1.0.0', '{
  "type" : "crossing.boarded",
  "version" : "1.0.0",
  "kind" : "event",
  "exchange" : "crossing.events",
  "routingKey" : "crossing.boarded",
  "subject" : "crossing",
  "mustRoute" : false,
  "data" : {
    "$ref" : "#/definitions/Boarded",
    "x-complete" : true,
    "definitions" : {
      "Boarded" : {
        "type" : "object",
        "properties" : {
          "crossing" : {
            "type" : "string"
          }
        },
        "required" : [ "crossing" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "f51bfa8bb3ec768781fb5accce222e3951363e44a868938cb4fb1cbd436f4af1"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.events', 'tidings.saga-event-spread', '1.0.0', '{
  "type" : "tidings.saga-event-spread",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-event-spread",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Spread",
    "x-complete" : true,
    "definitions" : {
      "Spread" : {
        "type" : "object",
        "properties" : {
          "step" : {
            "type" : "string"
          },
          "key" : {
            "type" : "string"
          },
          "after" : {
            "anyOf" : [ {
              "type" : "string",
              "format" : "uuid"
            }, {
              "type" : "null"
            } ]
          }
        },
        "required" : [ "step", "key" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "e51ded49973716869a822ce3bf28514893cefaa2e342332a52b4cea04691a807"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.crossing.events', 'tidings.saga-wait-timeout', '1.0.0', '{
  "type" : "tidings.saga-wait-timeout",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-wait-timeout",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/TimeIsUp",
    "x-complete" : true,
    "definitions" : {
      "SagaTimeout" : {
        "type" : "object",
        "properties" : {
          "wholeSaga" : {
            "type" : "boolean"
          },
          "ranOutAt" : {
            "type" : "string",
            "format" : "date-time"
          }
        },
        "required" : [ "wholeSaga", "ranOutAt" ]
      },
      "TimeIsUp" : {
        "type" : "object",
        "properties" : {
          "saga" : {
            "type" : "string",
            "format" : "uuid"
          },
          "version" : {
            "type" : "integer",
            "minimum" : -2147483648,
            "maximum" : 2147483647,
            "format" : "int32"
          },
          "step" : {
            "type" : "string"
          },
          "timeout" : {
            "$ref" : "#/definitions/SagaTimeout"
          }
        },
        "required" : [ "saga", "version", "step", "timeout" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "f8b7bc14e6af3fd66fee6a99cb445616b4c9503fbb64f5ec03aaee31475c1f56"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.order', 'order.placed', '1.0.0', '{
  "type" : "order.placed",
  "version" : "1.0.0",
  "kind" : "event",
  "exchange" : "order.events",
  "routingKey" : "order.placed",
  "subject" : "order",
  "mustRoute" : false,
  "data" : {
    "$ref" : "#/definitions/Placed",
    "x-complete" : true,
    "definitions" : {
      "Placed" : {
        "type" : "object",
        "properties" : {
          "order" : {
            "type" : "string"
          }
        },
        "required" : [ "order" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "9b49ed924844ca640997c4ebad7c787f9a7018aff1cd736a4a9e66d828d246bb"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.order.1.replies', 'order.verdict', '1.0.0', '{
  "type" : "order.verdict",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "order.verdict",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/Verdict",
    "x-complete" : true,
    "definitions" : {
      "Verdict" : {
        "type" : "object",
        "properties" : {
          "done" : {
            "type" : "boolean"
          }
        },
        "required" : [ "done" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "f3b79939f639ab14e16d4a0c0fe1f5505425e41dfe6197340fd569f86b62f4ac"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.order.1.replies', 'tidings.nothing-to-undo', '1.0.0', '{
  "type" : "tidings.nothing-to-undo",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.nothing-to-undo",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/NothingToUndo",
    "x-complete" : true,
    "definitions" : {
      "NothingToUndo" : {
        "type" : "object",
        "properties" : { }
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "994ce8921fa26380398fadeb0c53e733071e6f2302d67b31b2d7105ceb8147c3"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'saga.order.1.replies', 'tidings.saga-timeout', '1.0.0', '{
  "type" : "tidings.saga-timeout",
  "version" : "1.0.0",
  "kind" : "reply",
  "exchange" : "",
  "routingKey" : "tidings.saga-timeout",
  "subject" : "",
  "mustRoute" : true,
  "data" : {
    "$ref" : "#/definitions/SagaTimeout",
    "x-complete" : true,
    "definitions" : {
      "SagaTimeout" : {
        "type" : "object",
        "properties" : {
          "wholeSaga" : {
            "type" : "boolean"
          },
          "ranOutAt" : {
            "type" : "string",
            "format" : "date-time"
          }
        },
        "required" : [ "wholeSaga", "ranOutAt" ]
      }
    }
  },
  "acknowledged" : [ ],
  "seal" : "7995aea224068014855f7fee2be35b3745055f7937a93902a58af4871cf10a95"
}
', '2027-01-08 06:57:50.688716+00');
INSERT INTO tidings.announcement VALUES ('urn:tidings:depot 1ca7039d-0b2a-30ae-a34a-b5dc62d4ea01', 'to-port', 'pattern:# ferry.events', 'any', '', '2027-01-08 06:57:50.688716+00');


--
-- Data for Name: archive; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.066437+00', 21, 1, '2027-01-08 06:57:46.125627+00', true, 'heavy', false, 'parcel.events', 'parcel.weighed', '01a2f416-d1fb-7d03-9968-d95bfbaeb6d1', 'urn:tidings:depot', 'parcel.weighed', '2027-01-08 06:57:45.979813+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-d1fb-7d03-9968-d95bfbaeb6d1","cloudEvents_dataschema":"urn:tidings:schema:parcel.weighed:1.0.0","cloudEvents_id":"01a2f416-d1fb-7d03-9968-d95bfbaeb6d1","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"heavy","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:45.979813Z","cloudEvents_type":"parcel.weighed","x-tenant":"acme"}', '01a2f416-d1fb-7d03-9968-d95bfbaeb6d1', NULL, NULL, '\x7b2270617263656c223a226865617679227d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.097142+00', 7, 1, '2027-01-08 06:57:46.181098+00', true, 'light', false, 'parcel.events', 'parcel.weighed', '01a2f416-d261-7dbb-925a-4344b6c27182', 'urn:tidings:depot', 'parcel.weighed', '2027-01-08 06:57:46.081858+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-d261-7dbb-925a-4344b6c27182","cloudEvents_dataschema":"urn:tidings:schema:parcel.weighed:1.0.0","cloudEvents_id":"01a2f416-d261-7dbb-925a-4344b6c27182","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"light","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:46.081858Z","cloudEvents_type":"parcel.weighed","x-tenant":"acme"}', '01a2f416-d261-7dbb-925a-4344b6c27182', NULL, NULL, '\x7b2270617263656c223a226c69676874227d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.973759+00', 41, 1, '2027-01-08 06:57:47.017713+00', true, 'uninspected', false, 'customs.events', 'customs.declared', '01a2f416-d5b1-7f8e-a43c-e1b4300e31b0', 'urn:tidings:depot', 'customs.declared', '2027-01-08 06:57:46.929972+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5b1-7f8e-a43c-e1b4300e31b0', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562312d376638652d613433632d653162343330306533316230222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e6465636c61726564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3932393937325a222c227375626a656374223a22756e696e73706563746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e6465636c617265643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562312d376638652d613433632d653162343330306533316230222c2264617461223a7b2270617263656c223a22756e696e73706563746564222c226c696d6974223a22323132362d31322d31355430363a35373a34362e3932393838333935355a222c226f70656e696e67223a22323032372d30312d30385430363a35373a34362e3932393838333935355a227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.978728+00', 41, 2, '2027-01-08 06:57:47.017902+00', true, 'uninspected', false, 'customs.events', 'customs.paid', '01a2f416-d5b7-7bd3-8633-bae38ae585a9', 'urn:tidings:depot', 'customs.paid', '2027-01-08 06:57:46.935739+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5b7-7bd3-8633-bae38ae585a9', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562372d376264332d383633332d626165333861653538356139222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3933353733395a222c227375626a656374223a22756e696e73706563746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562372d376264332d383633332d626165333861653538356139222c2264617461223a7b2270617263656c223a22756e696e73706563746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.978964+00', 35, 1, '2027-01-08 06:57:47.01791+00', true, 'unpaid', false, 'customs.events', 'customs.declared', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', 'urn:tidings:depot', 'customs.declared', '2027-01-08 06:57:46.942425+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562652d373663642d626463612d316234376630313563626433222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e6465636c61726564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934323432355a222c227375626a656374223a22756e70616964222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e6465636c617265643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562652d373663642d626463612d316234376630313563626433222c2264617461223a7b2270617263656c223a22756e70616964222c226c696d6974223a22323132362d31322d31355430363a35373a34362e3932393838333935355a222c226f70656e696e67223a22323032372d30312d30385430363a35373a34362e3932393838333935355a227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979129+00', 35, 2, '2027-01-08 06:57:47.017922+00', true, 'unpaid', false, 'customs.events', 'customs.inspected', '01a2f416-d5be-7c11-a6c1-3d4be4cc611f', 'urn:tidings:depot', 'customs.inspected', '2027-01-08 06:57:46.942754+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5be-7c11-a6c1-3d4be4cc611f', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562652d376331312d613663312d336434626534636336313166222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934323735345a222c227375626a656374223a22756e70616964222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562652d376331312d613663312d336434626534636336313166222c2264617461223a7b2270617263656c223a22756e70616964227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979299+00', 54, 1, '2027-01-08 06:57:47.017938+00', true, 'expiring', false, 'customs.events', 'customs.declared', '01a2f416-d5c0-7a25-b6cf-613ba9381505', 'urn:tidings:depot', 'customs.declared', '2027-01-08 06:57:46.944634+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c0-7a25-b6cf-613ba9381505', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563302d376132352d623663662d363133626139333831353035222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e6465636c61726564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934343633345a222c227375626a656374223a226578706972696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e6465636c617265643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563302d376132352d623663662d363133626139333831353035222c2264617461223a7b2270617263656c223a226578706972696e67222c226c696d6974223a22323032372d30312d30385430363a35383a34362e3932393838333935355a222c226f70656e696e67223a22323032372d30312d30385430363a35373a34362e3932393838333935355a227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979483+00', 57, 1, '2027-01-08 06:57:47.017944+00', true, 'sleeping', false, 'customs.events', 'customs.declared', '01a2f416-d5c0-7dc7-99d1-d84730742551', 'urn:tidings:depot', 'customs.declared', '2027-01-08 06:57:46.944861+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c0-7dc7-99d1-d84730742551', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563302d376463372d393964312d643834373330373432353531222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e6465636c61726564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934343836315a222c227375626a656374223a22736c656570696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e6465636c617265643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563302d376463372d393964312d643834373330373432353531222c2264617461223a7b2270617263656c223a22736c656570696e67222c226c696d6974223a22323132362d31322d31355430363a35373a34362e3932393838333935355a222c226f70656e696e67223a22323032372d30312d30385430363a35383a34362e3932393838333935355a227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979571+00', 57, 2, '2027-01-08 06:57:47.017948+00', true, 'sleeping', false, 'customs.events', 'customs.inspected', '01a2f416-d5c1-710b-9587-f690474c81c5', 'urn:tidings:depot', 'customs.inspected', '2027-01-08 06:57:46.945065+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c1-710b-9587-f690474c81c5', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373130622d393538372d663639303437346338316335222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353036355a222c227375626a656374223a22736c656570696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373130622d393538372d663639303437346338316335222c2264617461223a7b2270617263656c223a22736c656570696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979641+00', 57, 3, '2027-01-08 06:57:47.017967+00', true, 'sleeping', false, 'customs.events', 'customs.paid', '01a2f416-d5c1-7330-bf53-ac8d4508af01', 'urn:tidings:depot', 'customs.paid', '2027-01-08 06:57:46.945199+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c1-7330-bf53-ac8d4508af01', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373333302d626635332d616338643435303861663031222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353139395a222c227375626a656374223a22736c656570696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373333302d626635332d616338643435303861663031222c2264617461223a7b2270617263656c223a22736c656570696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979749+00', 34, 1, '2027-01-08 06:57:47.018005+00', true, 'undeclared', false, 'customs.events', 'customs.inspected', '01a2f416-d5c1-7550-8761-001ec6de2eba', 'urn:tidings:depot', 'customs.inspected', '2027-01-08 06:57:46.945332+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c1-7550-8761-001ec6de2eba', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373535302d383736312d303031656336646532656261222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353333325a222c227375626a656374223a22756e6465636c61726564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373535302d383736312d303031656336646532656261222c2264617461223a7b2270617263656c223a22756e6465636c61726564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:46.979824+00', 34, 2, '2027-01-08 06:57:47.018011+00', true, 'undeclared', false, 'customs.events', 'customs.paid', '01a2f416-d5c1-775d-af42-e8d905b1983a', 'urn:tidings:depot', 'customs.paid', '2027-01-08 06:57:46.94546+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c1-775d-af42-e8d905b1983a', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373735642d616634322d653864393035623139383361222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353436305a222c227375626a656374223a22756e6465636c61726564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373735642d616634322d653864393035623139383361222c2264617461223a7b2270617263656c223a22756e6465636c61726564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:47.224303+00', 6, 1, '2027-01-08 06:57:47.379526+00', true, NULL, true, '', 'saga.customs.1.replies', '01a2f416-d6a6-76c9-80f1-d74ffb25bd0f', 'urn:tidings:depot', 'tidings.saga-event', '2027-01-08 06:57:47.174424+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5c0-7dc7-99d1-d84730742551', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643661362d373663392d383066312d643734666662323562643066222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22746964696e67732e736167612d6576656e74222c2274696d65223a22323032372d30312d30385430363a35373a34372e3137343432345a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a746964696e67732e736167612d6576656e743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563302d376463372d393964312d643834373330373432353531222c22636175736174696f6e6964223a2230316132663431362d643563302d376463372d393964312d643834373330373432353531222c2272657475726e61646472657373223a22736167612e637573746f6d732e312e7265706c696573222c2273616761617474656d7074223a2230222c22736167616964223a2230316132663431362d643563302d376463372d613961392d396439343733336665643137222c227361676173746570223a22696e7370656374696f6e222c2264617461223a7b7d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:47.224892+00', 31, 1, '2027-01-08 06:57:47.380611+00', true, NULL, true, '', 'saga.customs.1.replies', '01a2f416-d6bf-7225-a169-28f220f83f30', 'urn:tidings:depot', 'tidings.saga-event', '2027-01-08 06:57:47.199134+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643662662d373232352d613136392d323866323230663833663330222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22746964696e67732e736167612d6576656e74222c2274696d65223a22323032372d30312d30385430363a35373a34372e3139393133345a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a746964696e67732e736167612d6576656e743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562652d373663642d626463612d316234376630313563626433222c22636175736174696f6e6964223a2230316132663431362d643562652d373663642d626463612d316234376630313563626433222c2272657475726e61646472657373223a22736167612e637573746f6d732e312e7265706c696573222c2273616761617474656d7074223a2230222c22736167616964223a2230316132663431362d643562652d373663642d386239382d616332666230363137626333222c227361676173746570223a22696e7370656374696f6e222c2264617461223a7b7d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:47.910044+00', 19, 1, '2027-01-08 06:57:48.039645+00', true, NULL, true, '', 'saga.customs.1.replies', '01a2f416-d97d-775d-80e5-a5df200b8d11', 'urn:tidings:depot', 'tidings.saga-timeout', '2027-01-08 06:57:47.90146+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643937642d373735642d383065352d613564663230306238643131222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22746964696e67732e736167612d74696d656f7574222c2274696d65223a22323032372d30312d30385430363a35373a34372e3930313436305a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a746964696e67732e736167612d74696d656f75743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562652d373663642d626463612d316234376630313563626433222c2272657475726e61646472657373223a22736167612e637573746f6d732e312e7265706c696573222c2273616761617474656d7074223a2230222c22736167616964223a2230316132663431362d643562652d373663642d386239382d616332666230363137626333222c227361676173746570223a226f70656e696e67222c2264617461223a7b2277686f6c6553616761223a66616c73652c2272616e4f75744174223a22323032372d30312d30385430363a35373a34372e3335343734315a227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:48.829167+00', 63, 1, '2027-01-08 06:57:48.86395+00', true, 'dropped', false, 'parcel.events', 'parcel.labelled', '01a2f416-dcfa-732c-b5e9-18d23deff7e8', 'urn:tidings:depot', 'parcel.labelled', '2027-01-08 06:57:48.794198+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-dcfa-732c-b5e9-18d23deff7e8', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d646366612d373332632d623565392d313864323364656666376538222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6c6162656c6c6564222c2274696d65223a22323032372d30312d30385430363a35373a34382e3739343139385a222c227375626a656374223a2264726f70706564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6c6162656c6c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d646366612d373332632d623565392d313864323364656666376538222c2264617461223a7b2270617263656c223a2264726f70706564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:49.449455+00', 36, 1, '2027-01-08 06:57:49.486042+00', true, 'reached', false, 'buoy.events', 'buoy.moved', '01a2f416-df64-7d9e-8f79-0e8afff946d4', 'urn:tidings:depot', 'buoy.moved', '2027-01-08 06:57:49.412851+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-df64-7d9e-8f79-0e8afff946d4","cloudEvents_dataschema":"urn:tidings:schema:buoy.moved:1.0.0","cloudEvents_id":"01a2f416-df64-7d9e-8f79-0e8afff946d4","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"reached","cloudEvents_time":"2027-01-08T06:57:49.412851Z","cloudEvents_type":"buoy.moved"}', '01a2f416-df64-7d9e-8f79-0e8afff946d4', NULL, NULL, '\x7b2262756f79223a2272656163686564222c2273746570223a317d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.289123+00', 37, 1, '2027-01-08 06:57:50.316027+00', true, 'handled', false, 'parcel.events', 'parcel.moved', 'handled-1', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:40.518212+00', 'application/cloudevents+json; charset=UTF-8', 'handled-1', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a34302e3531383231323830315a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d31222c22746964696e677372756e223a2263343432393866633163313466666666666633653732376231626664222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.291686+00', 37, 2, '2027-01-08 06:57:50.316176+00', true, 'handled', false, 'parcel.events', 'parcel.moved', 'handled-2', 'urn:tidings:depot', 'parcel.moved', '1970-01-01 00:00:00+00', 'application/cloudevents+json; charset=UTF-8', 'handled-2', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22313937302d30312d30315430303a30303a30305a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d32222c22746964696e677372756e223a2263343432393866633163313466666666666662646236613936326234222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a327d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.291924+00', 37, 3, '2027-01-08 06:57:50.316184+00', true, 'handled', false, 'parcel.events', 'parcel.moved', 'handled-3', 'urn:tidings:depot', 'parcel.moved', '2020-01-01 00:00:00+00', 'application/cloudevents+json; charset=UTF-8', 'handled-3', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d33222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032302d30312d30315430303a30303a30305a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d33222c22746964696e677372756e223a2263343432393866633163313466666666666664353962343164303339222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a337d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.349832+00', 63, 2, '2027-01-08 06:57:50.376372+00', true, 'retry', false, 'parcel.events', 'parcel.moved', '01a2f416-e2e8-7e57-a391-55199221bb84', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:50.312896+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2e8-7e57-a391-55199221bb84', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265382d376535372d613339312d353531393932323162623834222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331323839365a222c227375626a656374223a227265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265382d376535372d613339312d353531393932323162623834222c2264617461223a7b2270617263656c223a227265747279222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.349965+00', 63, 3, '2027-01-08 06:57:50.376514+00', true, 'retry', false, 'parcel.events', 'parcel.moved', '01a2f416-e2e8-7f48-83f2-ef9cef3d4b13', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:50.312955+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2e8-7f48-83f2-ef9cef3d4b13', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265382d376634382d383366322d656639636566336434623133222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331323935355a222c227375626a656374223a227265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265382d376634382d383366322d656639636566336434623133222c2264617461223a7b2270617263656c223a227265747279222c2273746570223a327d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.350149+00', 25, 1, '2027-01-08 06:57:50.376527+00', true, 'dead', false, 'parcel.events', 'parcel.moved', '01a2f416-e2e9-7288-94c8-2856e53c5c44', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:50.313158+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2e9-7288-94c8-2856e53c5c44', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373238382d393463382d323835366535336335633434222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333135385a222c227375626a656374223a2264656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373238382d393463382d323835366535336335633434222c2264617461223a7b2270617263656c223a2264656164222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.350282+00', 25, 2, '2027-01-08 06:57:50.376533+00', true, 'dead', false, 'parcel.events', 'parcel.moved', '01a2f416-e2e9-72fa-b0fc-87a299637e3b', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:50.313186+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2e9-72fa-b0fc-87a299637e3b', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373266612d623066632d383761323939363337653362222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333138365a222c227375626a656374223a2264656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373266612d623066632d383761323939363337653362222c2264617461223a7b2270617263656c223a2264656164222c2273746570223a327d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.350365+00', 63, 4, '2027-01-08 06:57:50.376537+00', true, 'discarded', false, 'parcel.events', 'parcel.moved', '01a2f416-e2e9-759a-821a-ba875b9857aa', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:50.31335+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2e9-759a-821a-ba875b9857aa', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373539612d383231612d626138373562393835376161222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333335305a222c227375626a656374223a22646973636172646564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373539612d383231612d626138373562393835376161222c2264617461223a7b2270617263656c223a22646973636172646564222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.854341+00', 60, 1, '2027-01-08 06:57:50.964994+00', true, 'completed', false, 'order.events', 'order.placed', '01a2f416-e4f9-7da6-af88-c8ca97b42263', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.841853+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3834313835335a222c227375626a656374223a22636f6d706c65746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c2264617461223a7b226f72646572223a22636f6d706c65746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.868136+00', 32, 1, '2027-01-08 06:57:50.965136+00', true, 'compensated', false, 'order.events', 'order.placed', '01a2f416-e507-7c88-9316-7d8c854fa03e', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.855783+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3835353738335a222c227375626a656374223a22636f6d70656e7361746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c2264617461223a7b226f72646572223a22636f6d70656e7361746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.888542+00', 26, 1, '2027-01-08 06:57:51.099328+00', true, 'compensating', false, 'order.events', 'order.placed', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.876307+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3837363330375a222c227375626a656374223a22636f6d70656e736174696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c2264617461223a7b226f72646572223a22636f6d70656e736174696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.916634+00', 41, 3, '2027-01-08 06:57:51.100553+00', true, 'stuck', false, 'order.events', 'order.placed', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.900611+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3930303631315a222c227375626a656374223a22737475636b222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c2264617461223a7b226f72646572223a22737475636b227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.939554+00', 60, 2, '2027-01-08 06:57:51.100575+00', true, 'completed', true, 'order.commands', 'order.reserve', '01a2f416-e4f9-7da6-a162-29890e5945e3.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:50.929574+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653466392d376461362d613136322d3239383930653539343565332e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35302e3932393537345a222c227375626a656374223a22636f6d706c65746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c22636175736174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653466392d376461362d613136322d323938393065353934356533222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2238396537336338376534653666666666666634613163373931643635222c2264617461223a7b226f72646572223a22636f6d706c65746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.945412+00', 63, 5, '2027-01-08 06:57:51.100591+00', true, 'running', false, 'order.events', 'order.placed', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.923604+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3932333630345a222c227375626a656374223a2272756e6e696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c2264617461223a7b226f72646572223a2272756e6e696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.970489+00', 26, 2, '2027-01-08 06:57:51.100606+00', true, 'overdue', false, 'order.events', 'order.placed', '01a2f416-e56e-74ad-be7c-30a45ed9205e', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.958292+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e56e-74ad-be7c-30a45ed9205e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3935383239325a222c227375626a656374223a226f766572647565222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c2264617461223a7b226f72646572223a226f766572647565227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.978856+00', 32, 2, '2027-01-08 06:57:51.100613+00', true, 'compensated', true, 'order.commands', 'order.reserve', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:50.972676+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35302e3937323637365a222c227375626a656374223a22636f6d70656e7361746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2237616262656337316331383266666666666630643164343564633165222c2264617461223a7b226f72646572223a22636f6d70656e7361746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.010303+00', 44, 1, '2027-01-08 06:57:51.100619+00', true, 'unwanted', false, 'order.events', 'order.placed', '01a2f416-e595-7c88-87df-8092f71e3409', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.997783+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e595-7c88-87df-8092f71e3409', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3939373738335a222c227375626a656374223a22756e77616e746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c2264617461223a7b226f72646572223a22756e77616e746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:50.993931+00', 53, 1, '2027-01-08 06:57:51.100633+00', true, 'cancelled', false, 'order.events', 'order.placed', '01a2f416-e57f-7209-af32-41b356818e33', 'urn:tidings:depot', 'order.placed', '2027-01-08 06:57:50.975127+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e706c61636564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3937353132375a222c227375626a656374223a2263616e63656c6c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e706c616365643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c2264617461223a7b226f72646572223a2263616e63656c6c6564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.149585+00', 6, 2, '2027-01-08 06:57:53.205072+00', true, 'coded-retry', false, 'cargo.events', 'cargo.stowed', '01a2f416-edc6-7fb7-987c-77f26d994834', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:53.094982+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-edc6-7fb7-987c-77f26d994834","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-edc6-7fb7-987c-77f26d994834","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-retry","cloudEvents_time":"2027-01-08T06:57:53.094982Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-edc6-7fb7-987c-77f26d994834', NULL, NULL, '\x00ffc301636f6465642d7265747279');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.099745+00', 62, 1, '2027-01-08 06:57:51.302818+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e5f2-7f6d-8cdf-81a2ce8f0982', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.090964+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653566322d376636642d386364662d383161326365386630393832222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3039303936345a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c22636175736174696f6e6964223a2230316132663431362d653466392d376461362d613136322d3239383930653539343565332e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653466392d376461362d613136322d323938393065353934356533222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.073334+00', 63, 6, '2027-01-08 06:57:51.303004+00', true, 'running', true, 'order.commands', 'order.reserve', '01a2f416-e54b-79aa-9565-99b158576ace.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.061632+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653534622d373961612d393536352d3939623135383537366163652e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3036313633325a222c227375626a656374223a2272756e6e696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c22636175736174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653534622d373961612d393536352d393962313538353736616365222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2264393361313466383166623466666666666666613562633861666530222c2264617461223a7b226f72646572223a2272756e6e696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.141894+00', 8, 1, '2027-01-08 06:57:51.303017+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e622-7205-ac1f-fcc239448294', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.138126+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653632322d373230352d616331662d666363323339343438323934222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3133383132365a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.047458+00', 26, 3, '2027-01-08 06:57:51.303025+00', true, 'overdue', true, 'order.commands', 'order.reserve', '01a2f416-e56e-74ad-ac12-2e2683397fdc.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.042385+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e56e-74ad-be7c-30a45ed9205e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653536652d373461642d616331322d3265323638333339376664632e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3034323338355a222c227375626a656374223a226f766572647565222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c22636175736174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653536652d373461642d616331322d326532363833333937666463222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2266356438346131666462616266666666666631396533303339386230222c2264617461223a7b226f72646572223a226f766572647565227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.046514+00', 41, 4, '2027-01-08 06:57:51.303041+00', true, 'stuck', true, 'order.commands', 'order.reserve', '01a2f416-e534-79c7-be00-042c844cd24f.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.03657+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3033363537305a222c227375626a656374223a22737475636b222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2239656638396266376335306266666666666635343435643662376238222c2264617461223a7b226f72646572223a22737475636b227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.117676+00', 44, 2, '2027-01-08 06:57:51.303051+00', true, 'unwanted', true, 'order.commands', 'order.reserve', '01a2f416-e595-7c88-b81a-d8763b52d8d9.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.108403+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e595-7c88-87df-8092f71e3409', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653539352d376338382d623831612d6438373633623532643864392e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3130383430335a222c227375626a656374223a22756e77616e746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c22636175736174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653539352d376338382d623831612d643837363362353264386439222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2231323761346261666333386666666666666663346565383062336237222c2264617461223a7b226f72646572223a22756e77616e746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.11879+00', 53, 2, '2027-01-08 06:57:51.303068+00', true, 'cancelled', true, 'order.commands', 'order.reserve', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.110879+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3131303837395a222c227375626a656374223a2263616e63656c6c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22636175736174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2264643739663136333837393566666666666637653831343639613164222c2264617461223a7b226f72646572223a2263616e63656c6c6564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.061449+00', 26, 4, '2027-01-08 06:57:51.303082+00', true, 'compensating', true, 'order.commands', 'order.reserve', '01a2f416-e51c-74ea-97b8-f78452532d60.goods.1', 'urn:tidings:depot', 'order.reserve', '2027-01-08 06:57:51.044407+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e676f6f64732e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72657365727665222c2274696d65223a22323032372d30312d30385430363a35373a35312e3034343430375a222c227375626a656374223a22636f6d70656e736174696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e726573657276653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c22746964696e677372756e223a2238373332646230646334623166666666666665636533323639363432222c2264617461223a7b226f72646572223a22636f6d70656e736174696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.309133+00', 54, 2, '2027-01-08 06:57:51.470235+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6c2-7632-a0ea-aba161a32d1b', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.298387+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e56e-74ad-be7c-30a45ed9205e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653663322d373633322d613065612d616261313631613332643162222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3239383338375a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c22636175736174696f6e6964223a2230316132663431362d653536652d373461642d616331322d3265323638333339376664632e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653536652d373461642d616331322d326532363833333937666463222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.337826+00', 55, 1, '2027-01-08 06:57:51.470362+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6d1-7f75-868b-b9f69aa94c62', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.313966+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653664312d376637352d383638622d623966363961613934633632222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3331333936365a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.32656+00', 60, 3, '2027-01-08 06:57:51.47043+00', true, 'completed', true, 'order.commands', 'order.charge', '01a2f416-e4f9-7da6-a162-29890e5945e3.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.277054+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653466392d376461362d613136322d3239383930653539343565332e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3237373035345a222c227375626a656374223a22636f6d706c65746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c22636175736174696f6e6964223a2230316132663431362d653566322d376636642d386364662d383161326365386630393832222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653466392d376461362d613136322d323938393065353934356533222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2233346234386630343833386666666666666638633035633465623231222c2264617461223a7b226f72646572223a22636f6d706c65746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.331932+00', 23, 1, '2027-01-08 06:57:51.470443+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6ca-7011-b4de-916ae5422da1', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.306004+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653663612d373031312d623464652d393136616535343232646131222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3330363030345a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c22636175736174696f6e6964223a2230316132663431362d653534622d373961612d393536352d3939623135383537366163652e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653534622d373961612d393536352d393962313538353736616365222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.268898+00', 32, 3, '2027-01-08 06:57:51.470454+00', true, 'compensated', true, 'order.commands', 'order.charge', '01a2f416-e507-7c88-8e8d-4d2895abf103.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.251837+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3235313833375a222c227375626a656374223a22636f6d70656e7361746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653632322d373230352d616331662d666363323339343438323934222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2234393634656434643366643866666666666638303832623135306561222c2264617461223a7b226f72646572223a22636f6d70656e7361746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.354188+00', 44, 3, '2027-01-08 06:57:51.470462+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6ea-73b3-be9d-c12181740532', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.338231+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e595-7c88-87df-8092f71e3409', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653665612d373362332d626539642d633132313831373430353332222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3333383233315a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c22636175736174696f6e6964223a2230316132663431362d653539352d376338382d623831612d6438373633623532643864392e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653539352d376338382d623831612d643837363362353264386439222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.357797+00', 12, 1, '2027-01-08 06:57:51.470467+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6f0-7e57-9361-4bb6cd3545f1', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.344896+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653666302d376535372d393336312d346262366364333534356631222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3334343839365a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22636175736174696f6e6964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.36+00', 17, 1, '2027-01-08 06:57:51.470472+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e6f8-7aee-8c84-f4a94b7e65e7', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.352683+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653666382d376165652d386338342d663461393462376536356537222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3335323638335a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e676f6f64732e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676173746570223a22676f6f6473222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.456572+00', 28, 1, '2027-01-08 06:57:51.641675+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e74c-779a-8e3b-85f636913db8', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.436475+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653734632d373739612d386533622d383566363336393133646238222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3433363437355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e6d6f6e65792e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676173746570223a226d6f6e6579222c2264617461223a7b22646f6e65223a66616c73657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.567271+00', 53, 3, '2027-01-08 06:57:51.64183+00', true, 'cancelled', true, 'order.commands', 'order.charge', '01a2f416-e57f-7209-aec1-17ea105a018c.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.536942+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3533363934325a222c227375626a656374223a2263616e63656c6c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22636175736174696f6e6964223a2230316132663431362d653666302d376535372d393336312d346262366364333534356631222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2232373465623361323535356466666666666662393764313661666130222c2264617461223a7b226f72646572223a2263616e63656c6c6564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.825894+00', 46, 1, '2027-01-08 06:57:51.873114+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e8c9-7e6f-8d6b-1c97b6538e5b', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.817902+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653863392d376536662d386436622d316339376236353338653562222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3831373930325a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e676f6f64732e32222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.499009+00', 63, 7, '2027-01-08 06:57:51.641854+00', true, 'running', true, 'order.commands', 'order.charge', '01a2f416-e54b-79aa-9565-99b158576ace.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.474312+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653534622d373961612d393536352d3939623135383537366163652e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3437343331325a222c227375626a656374223a2272756e6e696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c22636175736174696f6e6964223a2230316132663431362d653663612d373031312d623464652d393136616535343232646131222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653534622d373961612d393536352d393962313538353736616365222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2235373835333262383333323466666666666630313365303234666363222c2264617461223a7b226f72646572223a2272756e6e696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.500077+00', 7, 2, '2027-01-08 06:57:51.641931+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e760-7f03-b2ae-faf856b62317', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.456938+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653736302d376630332d623261652d666166383536623632333137222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3435363933385a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653466392d376461362d616638382d633863613937623432323633222c22636175736174696f6e6964223a2230316132663431362d653466392d376461362d613136322d3239383930653539343565332e6d6f6e65792e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653466392d376461362d613136322d323938393065353934356533222c227361676173746570223a226d6f6e6579222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.496786+00', 26, 5, '2027-01-08 06:57:51.641947+00', true, 'overdue', true, 'order.commands', 'order.charge', '01a2f416-e56e-74ad-ac12-2e2683397fdc.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.47247+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e56e-74ad-be7c-30a45ed9205e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653536652d373461642d616331322d3265323638333339376664632e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3437323437305a222c227375626a656374223a226f766572647565222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c22636175736174696f6e6964223a2230316132663431362d653663322d373633322d613065612d616261313631613332643162222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653536652d373461642d616331322d326532363833333937666463222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2230353733373039396565613666666666666639336534356439623233222c2264617461223a7b226f72646572223a226f766572647565227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.496327+00', 41, 5, '2027-01-08 06:57:51.641953+00', true, 'stuck', true, 'order.commands', 'order.charge', '01a2f416-e534-79c7-be00-042c844cd24f.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.466363+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3436363336335a222c227375626a656374223a22737475636b222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653664312d376637352d383638622d623966363961613934633632222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2235643266626134663031376366666666666630636639353133396565222c2264617461223a7b226f72646572223a22737475636b227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.509533+00', 44, 4, '2027-01-08 06:57:51.641959+00', true, 'unwanted', true, 'order.commands', 'order.charge', '01a2f416-e595-7c88-b81a-d8763b52d8d9.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.483315+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e595-7c88-87df-8092f71e3409', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653539352d376338382d623831612d6438373633623532643864392e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3438333331355a222c227375626a656374223a22756e77616e746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c22636175736174696f6e6964223a2230316132663431362d653665612d373362332d626539642d633132313831373430353332222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653539352d376338382d623831612d643837363362353264386439222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2262313434643337343033393466666666666665666662313236613930222c2264617461223a7b226f72646572223a22756e77616e746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.534993+00', 26, 6, '2027-01-08 06:57:51.641967+00', true, 'compensating', true, 'order.commands', 'order.charge', '01a2f416-e51c-74ea-97b8-f78452532d60.money.1', 'urn:tidings:depot', 'order.charge', '2027-01-08 06:57:51.526272+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3532363237325a222c227375626a656374223a22636f6d70656e736174696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653666382d376165652d386338342d663461393462376536356537222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2235323739643662666637316266666666666662313537366162356531222c2264617461223a7b226f72646572223a22636f6d70656e736174696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.707477+00', 11, 1, '2027-01-08 06:57:51.872944+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e83f-7621-9912-23fcc07cdbe8', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.679383+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653833662d373632312d393931322d323366636330376364626538222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3637393338335a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e6d6f6e65792e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676173746570223a226d6f6e6579222c2264617461223a7b22646f6e65223a66616c73657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.6717+00', 32, 4, '2027-01-08 06:57:51.87309+00', true, 'compensated', true, 'order.commands', 'order.release', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.2', 'urn:tidings:depot', 'order.release', '2027-01-08 06:57:51.611135+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653530372d376338382d386538642d3464323839356162663130332e676f6f64732e32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72656c65617365222c2274696d65223a22323032372d30312d30385430363a35373a35312e3631313133355a222c227375626a656374223a22636f6d70656e7361746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e72656c656173653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653530372d376338382d393331362d376438633835346661303365222c22636175736174696f6e6964223a2230316132663431362d653734632d373739612d386533622d383566363336393133646238222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653530372d376338382d386538642d346432383935616266313033222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c22746964696e677372756e223a2266336636383531356636343666666666666665653938383136643132222c2264617461223a7b226f72646572223a22636f6d70656e7361746564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.678647+00', 32, 5, '2027-01-08 06:57:51.873102+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e82b-75f4-ab0c-55151496aeff', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.659372+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653832622d373566342d616230632d353531353134393661656666222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3635393337325a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e6d6f6e65792e31222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676173746570223a226d6f6e6579222c2264617461223a7b22646f6e65223a66616c73657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.827542+00', 26, 7, '2027-01-08 06:57:51.873137+00', true, 'compensating', true, 'order.commands', 'order.release', '01a2f416-e51c-74ea-97b8-f78452532d60.goods.2', 'urn:tidings:depot', 'order.release', '2027-01-08 06:57:51.810684+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e676f6f64732e32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72656c65617365222c2274696d65223a22323032372d30312d30385430363a35373a35312e3831303638345a222c227375626a656374223a22636f6d70656e736174696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e72656c656173653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653833662d373632312d393931322d323366636330376364626538222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c22746964696e677372756e223a2235646539626637313630663066666666666636323938356235326631222c2264617461223a7b226f72646572223a22636f6d70656e736174696e67227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.836836+00', 41, 6, '2027-01-08 06:57:51.873202+00', true, 'stuck', true, 'order.commands', 'order.release', '01a2f416-e534-79c7-be00-042c844cd24f.goods.2', 'urn:tidings:depot', 'order.release', '2027-01-08 06:57:51.823626+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e676f6f64732e32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72656c65617365222c2274696d65223a22323032372d30312d30385430363a35373a35312e3832333632365a222c227375626a656374223a22737475636b222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e72656c656173653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653832622d373566342d616230632d353531353134393661656666222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c22746964696e677372756e223a2230313562336466356630616466666666666664636430396338626663222c2264617461223a7b226f72646572223a22737475636b227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:51.898434+00', 22, 1, '2027-01-08 06:57:52.048493+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-e910-7a42-9f77-fbceaff66dc8', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:51.888641+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653931302d376134322d396637372d666263656166663636646338222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35312e3838383634315a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653533342d373963372d623165342d306363326665646338633663222c22636175736174696f6e6964223a2230316132663431362d653533342d373963372d626530302d3034326338343463643234662e676f6f64732e32222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653533342d373963372d626530302d303432633834346364323466222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c2264617461223a7b22646f6e65223a66616c73657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.175489+00', 53, 4, '2027-01-08 06:57:52.188578+00', true, 'cancelled', true, 'order.commands', 'order.release', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.2', 'urn:tidings:depot', 'order.release', '2027-01-08 06:57:52.173588+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e676f6f64732e32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72656c65617365222c2274696d65223a22323032372d30312d30385430363a35373a35322e3137333538385a222c227375626a656374223a2263616e63656c6c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e72656c656173653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c22746964696e677372756e223a2263343432393866633163313466666666666663306134323461306131222c2264617461223a7b226f72646572223a2263616e63656c6c6564227d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.217207+00', 11, 2, '2027-01-08 06:57:52.331911+00', true, NULL, true, '', 'saga.order.1.replies', '01a2f416-ea56-725b-b6e7-85fe9cee8c5a', 'urn:tidings:depot', 'order.verdict', '2027-01-08 06:57:52.214147+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e57f-7209-af32-41b356818e33', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656135362d373235622d623665372d383566653963656538633561222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e76657264696374222c2274696d65223a22323032372d30312d30385430363a35373a35322e3231343134375a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e766572646963743a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22636175736174696f6e6964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e676f6f64732e32222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c2264617461223a7b22646f6e65223a747275657d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.959264+00', 15, 1, '2027-01-08 06:57:53.005464+00', true, 'coded-dead', false, 'cargo.events', 'cargo.stowed', '01a2f416-ed27-7f03-a5cf-eebe1c36efbf', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:52.935938+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-ed27-7f03-a5cf-eebe1c36efbf","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-ed27-7f03-a5cf-eebe1c36efbf","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-dead","cloudEvents_time":"2027-01-08T06:57:52.935938Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-ed27-7f03-a5cf-eebe1c36efbf', NULL, NULL, '\x00ffc301636f6465642d64656164');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.962628+00', 4, 1, '2027-01-08 06:57:53.086487+00', true, 'forwarded-dead', false, 'ferry.events', 'ferry.sailed', '01a2f416-ed2d-74a4-97b8-4ce85122b88c', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:52.94129+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-ed2d-74a4-97b8-4ce85122b88c', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656432642d373461342d393762382d346365383531323262383863222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35322e3934313239305a222c227375626a656374223a22666f727761726465642d64656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656432642d373461342d393762382d346365383531323262383863222c2264617461223a7b226665727279223a22666f727761726465642d64656164222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.96287+00', 15, 2, '2027-01-08 06:57:53.086666+00', true, 'coded-dead', false, 'cargo.events', 'cargo.stowed', '01a2f416-ed2f-791b-b27e-e5d19d596f2f', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:52.943569+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-ed2f-791b-b27e-e5d19d596f2f","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-ed2f-791b-b27e-e5d19d596f2f","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-dead","cloudEvents_time":"2027-01-08T06:57:52.943569Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-ed2f-791b-b27e-e5d19d596f2f', NULL, NULL, '\x00ffc302636f6465642d64656164');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:52.963122+00', 4, 2, '2027-01-08 06:57:53.086678+00', true, 'forwarded-dead', false, 'ferry.events', 'ferry.sailed', '01a2f416-ed32-7629-9440-aa082b684891', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:52.946385+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-ed32-7629-9440-aa082b684891', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656433322d373632392d393434302d616130383262363834383931222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35322e3934363338355a222c227375626a656374223a22666f727761726465642d64656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656433322d373632392d393434302d616130383262363834383931222c2264617461223a7b226665727279223a22666f727761726465642d64656164222c2273746570223a327d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.010619+00', 28, 2, '2027-01-08 06:57:53.086697+00', true, 'accepted-dead', true, '', 'hold', 'accepted-dead-1', 'urn:toll#toll.paid', 'toll.paid', '2027-01-08 06:57:52.969712+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"accepted-dead-1","cloudEvents_id":"accepted-dead-1","cloudEvents_source":"urn:toll#toll.paid","cloudEvents_specversion":"1.0","cloudEvents_time":"2027-01-08T06:57:52.969712023Z","cloudEvents_type":"toll.paid"}', 'accepted-dead-1', NULL, NULL, '\x7b22636172223a2261636365707465642d64656164222c2273746570223a317d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.07611+00', 28, 3, '2027-01-08 06:57:53.150451+00', true, 'accepted-dead', true, '', 'hold', 'accepted-dead-2', 'urn:toll#cargo.stowed', 'cargo.stowed', '2027-01-08 06:57:52.969712+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"accepted-dead-2","cloudEvents_id":"accepted-dead-2","cloudEvents_source":"urn:toll#cargo.stowed","cloudEvents_specversion":"1.0","cloudEvents_subject":"accepted-dead","cloudEvents_time":"2027-01-08T06:57:52.969712023Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', 'accepted-dead-2', NULL, NULL, '\x00ffc30261636365707465642d64656164');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.15274+00', 17, 2, '2027-01-08 06:57:53.20525+00', true, 'forwarded-retry', false, 'ferry.events', 'ferry.sailed', '01a2f416-edcd-76d5-9f7e-444bcc4f11e5', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:53.101427+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-edcd-76d5-9f7e-444bcc4f11e5', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656463642d373664352d396637652d343434626363346631316535222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35332e3130313432375a222c227375626a656374223a22666f727761726465642d7265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656463642d373664352d396637652d343434626363346631316535222c2264617461223a7b226665727279223a22666f727761726465642d7265747279222c2273746570223a317d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.15301+00', 6, 3, '2027-01-08 06:57:53.205318+00', true, 'coded-retry', false, 'cargo.events', 'cargo.stowed', '01a2f416-edcd-7a63-bf28-44034aa9108d', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:53.101649+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-edcd-7a63-bf28-44034aa9108d","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-edcd-7a63-bf28-44034aa9108d","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-retry","cloudEvents_time":"2027-01-08T06:57:53.101649Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-edcd-7a63-bf28-44034aa9108d', NULL, NULL, '\x00ffc302636f6465642d7265747279');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.153223+00', 17, 3, '2027-01-08 06:57:53.20533+00', true, 'forwarded-retry', false, 'ferry.events', 'ferry.sailed', '01a2f416-edd5-7daa-8006-8e7c9a9542b0', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:53.109854+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-edd5-7daa-8006-8e7c9a9542b0', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656464352d376461612d383030362d386537633961393534326230222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35332e3130393835345a222c227375626a656374223a22666f727761726465642d7265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656464352d376461612d383030362d386537633961393534326230222c2264617461223a7b226665727279223a22666f727761726465642d7265747279222c2273746570223a327d7d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.197069+00', 24, 1, '2027-01-08 06:57:53.26476+00', true, 'accepted-retry', true, '', 'hold', 'accepted-retry-1', 'urn:toll#toll.paid', 'toll.paid', '2027-01-08 06:57:53.174195+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"accepted-retry-1","cloudEvents_id":"accepted-retry-1","cloudEvents_source":"urn:toll#toll.paid","cloudEvents_specversion":"1.0","cloudEvents_time":"2027-01-08T06:57:53.174195240Z","cloudEvents_type":"toll.paid"}', 'accepted-retry-1', NULL, NULL, '\x7b22636172223a2261636365707465642d7265747279222c2273746570223a317d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.244954+00', 24, 2, '2027-01-08 06:57:53.338689+00', true, 'accepted-retry', true, '', 'hold', 'accepted-retry-2', 'urn:toll#cargo.stowed', 'cargo.stowed', '2027-01-08 06:57:53.174195+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"accepted-retry-2","cloudEvents_id":"accepted-retry-2","cloudEvents_source":"urn:toll#cargo.stowed","cloudEvents_specversion":"1.0","cloudEvents_subject":"accepted-retry","cloudEvents_time":"2027-01-08T06:57:53.174195240Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', 'accepted-retry-2', NULL, NULL, '\x00ffc30261636365707465642d7265747279');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.278545+00', 15, 3, '2027-01-08 06:57:53.437033+00', true, 'unrouted', false, 'buoy.events', 'buoy.moved', '01a2f416-ee68-79a6-9294-7b4d766c500a', 'urn:tidings:depot', 'buoy.moved', '2027-01-08 06:57:53.256603+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-ee68-79a6-9294-7b4d766c500a","cloudEvents_dataschema":"urn:tidings:schema:buoy.moved:1.0.0","cloudEvents_id":"01a2f416-ee68-79a6-9294-7b4d766c500a","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"unrouted","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:53.256603Z","cloudEvents_type":"buoy.moved","x-tenant":"acme"}', '01a2f416-ee68-79a6-9294-7b4d766c500a', NULL, NULL, '\x7b2262756f79223a22756e726f75746564222c2273746570223a317d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.284631+00', 15, 4, '2027-01-08 06:57:53.437175+00', true, 'unrouted', false, 'buoy.events', 'buoy.moved', '01a2f416-ee70-7063-b698-6ac9dfdddec6', 'urn:tidings:depot', 'buoy.moved', '2027-01-08 06:57:53.264024+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-ee70-7063-b698-6ac9dfdddec6","cloudEvents_dataschema":"urn:tidings:schema:buoy.moved:1.0.0","cloudEvents_id":"01a2f416-ee70-7063-b698-6ac9dfdddec6","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"unrouted","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:53.264024Z","cloudEvents_type":"buoy.moved","x-tenant":"acme"}', '01a2f416-ee70-7063-b698-6ac9dfdddec6', NULL, NULL, '\x7b2262756f79223a22756e726f75746564222c2273746570223a327d');
INSERT INTO tidings.archive VALUES ('2027-01-08 06:57:53.284955+00', 4, 3, '2027-01-08 06:57:53.437193+00', true, 'crossing', false, 'crossing.events', 'crossing.booked', '01a2f416-ee70-7359-98c0-b6f40696e426', 'urn:tidings:depot', 'crossing.booked', '2027-01-08 06:57:53.264209+00', 'application/cloudevents+json; charset=UTF-8; tidings-headers={"x-tenant":"acme"}                                                                                                                                                                                ', '01a2f416-ee70-7359-98c0-b6f40696e426', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656537302d373335392d393863302d623666343036393665343236222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2263726f7373696e672e626f6f6b6564222c2274696d65223a22323032372d30312d30385430363a35373a35332e3236343230395a222c227375626a656374223a2263726f7373696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a63726f7373696e672e626f6f6b65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656537302d373335392d393863302d623666343036393665343236222c2274656e616e74223a2261636d65222c2264617461223a7b2263726f7373696e67223a2263726f7373696e67227d7d');


--
-- Data for Name: archive_instance; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/de289c3b-cf0d-64df-6989-db690395b21e', '{}', '2027-01-08 06:57:44.976658+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/64f21deb-a438-f979-ef2a-0b4d03a14dff', '{}', '2027-01-08 06:57:45.528437+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/721c0255-e083-2922-8aa5-c5dd08493b94', '{}', '2027-01-08 06:57:46.347415+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/1eb25593-866b-9cfb-977f-11a6640d0a4f', '{}', '2027-01-08 06:57:48.33862+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/7bef294b-3344-f146-1c47-e47396a1efc4', '{}', '2027-01-08 06:57:49.078057+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/16db168c-86bf-31ca-d4e5-8f11b6bb22af', '{}', '2027-01-08 06:57:49.818252+00');
INSERT INTO tidings.archive_instance VALUES ('urn:tidings:depot/20407/16914e65-1479-3873-08da-8abc5d8d87e8', '{}', '2027-01-08 06:57:54.062835+00');


--
-- Data for Name: archive_loss; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: archive_outside; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive_outside VALUES ('buoy.moved');


--
-- Data for Name: archive_place; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive_place VALUES ('database', '1799391460.009978/16384/17177', '', '2027-01-08 06:57:43.552313+00', '2027-01-08 06:57:54.085152+00');


--
-- Data for Name: archive_queue; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive_queue VALUES ('scales', 'INBOX', 'NONE', false, '2027-01-08 06:57:46.222225+00', '2027-01-08 06:57:46.222225+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.customs', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:47.301776+00', '2027-01-08 06:57:47.301776+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.customs.events', 'INBOX', 'SKIP', false, '2027-01-08 06:57:47.301776+00', '2027-01-08 06:57:47.301776+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.customs.1.replies', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:47.301776+00', '2027-01-08 06:57:47.301776+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('labels', 'INBOX', 'NONE', false, '2027-01-08 06:57:49.027481+00', '2027-01-08 06:57:49.027481+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('commands', 'INBOX', 'NONE', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('moves', 'INBOX', 'BLOCK', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('hold', 'INBOX', 'BLOCK', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('to-port', 'INBOX', 'BLOCK', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.crossing', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.crossing.events', 'INBOX', 'SKIP', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.crossing.1.replies', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.order', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);
INSERT INTO tidings.archive_queue VALUES ('saga.order.1.replies', 'RECEIPTS', 'NONE', false, '2027-01-08 06:57:50.740029+00', '2027-01-08 06:57:50.740029+00', '-infinity', NULL, NULL, '{}', NULL);


--
-- Data for Name: archive_state; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.archive_state VALUES (true, '8760:00:00', '{}', '{urn:tidings:depot}', '{["2027-01-08 06:57:43.536644+00","2028-01-08 06:00:00+00")}', '{["2027-01-08 06:57:43.536644+00",)}');


--
-- Data for Name: event; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event VALUES (2, 'wallet', 'ada', 1, '01a2f416-cb48-7e15-89cf-3e048169fb44', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.265231+00', '01a2f416-cb48-7e15-89cf-3e048169fb44', NULL, '{"wallet":"ada","holder":"tidings:personal:ASckvmYb1UQ5vferaJWzcsACTDK_X1ncaEuPUzUIV698raEXmqI_WrNBPRdDIjN58JXqGuEzfWo6V7JD","branch":"north","number":1}');
INSERT INTO tidings.event VALUES (3, 'wallet', 'ada', 2, '01a2f416-cbb1-7ddc-a384-d012e51a8341', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.369914+00', '01a2f416-cbb1-7ddc-a384-d012e51a8341', NULL, '{"wallet":"ada","holder":"tidings:personal:ASckvmYb1UQ5vferaJWzcsA5K8DxlQVz-c9mwc7P_ntJZJxOPjyRcixSC82dmRlCAJqFHhXmEu1Ss9cA","branch":"north","number":2}');
INSERT INTO tidings.event VALUES (4, 'wallet', 'ada', 3, '01a2f416-cbe6-7792-9b5c-5c1200975185', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.422511+00', '01a2f416-cbe6-7792-9b5c-5c1200975185', NULL, '{"wallet":"ada","holder":"tidings:personal:ASckvmYb1UQ5vferaJWzcsBiIifQUpeOsZfdCfWRdRhPFDf7vIJs2lRxZjEaAnAzlXOfXgAmV88H8oad","branch":"north","number":3}');
INSERT INTO tidings.event VALUES (5, 'wallet', 'parked', 1, '01a2f416-cc07-7f8e-a1a4-8681fb8dfb5a', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.456029+00', '01a2f416-cc07-7f8e-a1a4-8681fb8dfb5a', NULL, '{"wallet":"parked","holder":"tidings:personal:AQh8xbooekItgXamj9Jq9xmFRTJklI6O9tivSsZKg8rqKjfnNX6guTzdOGrPY3lEhW_QJktdyDPI0u2gCdnp","branch":"north","number":1}');
INSERT INTO tidings.event VALUES (6, 'wallet', 'parked', 2, '01a2f416-cc2f-738e-baa1-70a94bf87275', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.495267+00', '01a2f416-cc2f-738e-baa1-70a94bf87275', NULL, '{"wallet":"parked","holder":"tidings:personal:AQh8xbooekItgXamj9Jq9xlLdASKIzNZVAjTZo_dw8AD61UENaCcEt4rZH5EAMSS4Yub_c274Rp3cPBXpqDb","branch":"north","number":2}');
INSERT INTO tidings.event VALUES (7, 'wallet', 'erased', 1, '01a2f416-cc58-78e2-80bb-cffb02f6277f', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:44.536587+00', '01a2f416-cc58-78e2-80bb-cffb02f6277f', NULL, '{"wallet":"erased","holder":"tidings:personal:AdUrrRh07ETOmvSFq8TyHBL_-SqZWNTF18XZG9EOhKw9N_5mgDb-tBbTT702YuDF532oSxoWou2q9BZilGEz","branch":"north","number":1}');
INSERT INTO tidings.event VALUES (8, 'tidings-person', 'erased', 1, '9c2d8a8e-b922-4a89-a1f4-1c2cea6e0719', 'urn:tidings:erasure', 'tidings.person-erased', 'urn:tidings:schema:tidings.person-erased:1.0.0', '2027-01-08 06:57:44.916009+00', '9c2d8a8e-b922-4a89-a1f4-1c2cea6e0719', NULL, '{"person" : "erased"}');
INSERT INTO tidings.event VALUES (9, 'wallet', 'unprojected', 1, '01a2f416-cff7-7148-9c34-5a5804bedca8', 'urn:tidings:depot', 'wallet.charged', 'urn:tidings:schema:wallet.charged:1.0.0', '2027-01-08 06:57:45.463123+00', '01a2f416-cff7-7148-9c34-5a5804bedca8', NULL, '{"wallet":"unprojected","holder":"tidings:personal:AQNkGKN1gEqsrE9HlSJvNHej3BHTpfTCTchyaCI7qhZedHhwvz0epqCd_RHvk-6MJODmq7ITUwuPwlWP_sWs7ufMjeE","branch":"north","number":1}');


--
-- Data for Name: event_appended; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: event_definition; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_definition VALUES ('statements', 1, '{wallet.charged}');


--
-- Data for Name: event_parked; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_parked VALUES ('statements', 0, 'wallet', 'parked', 1, 'java.lang.IllegalStateException: not now', false, NULL, 0);


--
-- Data for Name: event_projection; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_projection VALUES ('statements', 0, 1, 7, 'urn:tidings:depot/1df1d980-ad90-27ac-242b-8a2d270d30d0', 1, '-infinity', 'statements', true, false, '{}', '{}', NULL, NULL, NULL, 0);


--
-- Data for Name: event_projector; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_projector VALUES ('statements', 'urn:tidings:depot/1df1d980-ad90-27ac-242b-8a2d270d30d0', '2027-01-08 06:57:44.945053+00', '{wallet.charged}');


--
-- Data for Name: event_state; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_state VALUES ('wallet', 'ada', 2, '8d126c330c62a720eeade1a3', '{"charges":2}');
INSERT INTO tidings.event_state VALUES ('wallet', 'parked', 2, '8d126c330c62a720eeade1a3', '{"charges":2}');


--
-- Data for Name: event_stream; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_stream VALUES ('wallet', 'ada', 3);
INSERT INTO tidings.event_stream VALUES ('wallet', 'parked', 2);
INSERT INTO tidings.event_stream VALUES ('wallet', 'erased', 1);
INSERT INTO tidings.event_stream VALUES ('tidings-person', 'erased', 1);
INSERT INTO tidings.event_stream VALUES ('wallet', 'unprojected', 1);


--
-- Data for Name: event_tag; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.event_tag VALUES ('branch:north', 2, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 3, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 4, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 5, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 6, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 7, 'wallet.charged');
INSERT INTO tidings.event_tag VALUES ('branch:north', 9, 'wallet.charged');


--
-- Data for Name: inbox_20270107; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: inbox_20270108; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs', 'urn:tidings:depot', '01a2f416-d5b1-7f8e-a43c-e1b4300e31b0', '2027-01-08 06:57:46.929972+00', '2027-01-08 06:57:47.152203+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5c1-710b-9587-f690474c81c5', '2027-01-08 06:57:46.945065+00', '2027-01-08 06:57:47.164507+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5be-7c11-a6c1-3d4be4cc611f', '2027-01-08 06:57:46.942754+00', '2027-01-08 06:57:47.166943+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5c1-7550-8761-001ec6de2eba', '2027-01-08 06:57:46.945332+00', '2027-01-08 06:57:47.167356+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5b7-7bd3-8633-bae38ae585a9', '2027-01-08 06:57:46.935739+00', '2027-01-08 06:57:47.170431+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs', 'urn:tidings:depot', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', '2027-01-08 06:57:46.942425+00', '2027-01-08 06:57:47.201628+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs', 'urn:tidings:depot', '01a2f416-d5c0-7a25-b6cf-613ba9381505', '2027-01-08 06:57:46.944634+00', '2027-01-08 06:57:47.20176+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs', 'urn:tidings:depot', '01a2f416-d5c0-7dc7-99d1-d84730742551', '2027-01-08 06:57:46.944861+00', '2027-01-08 06:57:47.201766+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5c1-775d-af42-e8d905b1983a', '2027-01-08 06:57:46.94546+00', '2027-01-08 06:57:47.240271+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.events', 'urn:tidings:depot', '01a2f416-d5c1-7330-bf53-ac8d4508af01', '2027-01-08 06:57:46.945199+00', '2027-01-08 06:57:47.248848+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.1.replies', 'urn:tidings:depot', '01a2f416-d6a6-76c9-80f1-d74ffb25bd0f', '2027-01-08 06:57:47.174424+00', '2027-01-08 06:57:47.386769+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.1.replies', 'urn:tidings:depot', '01a2f416-d6bf-7225-a169-28f220f83f30', '2027-01-08 06:57:47.199134+00', '2027-01-08 06:57:47.39516+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.customs.1.replies', 'urn:tidings:depot', '01a2f416-d97d-775d-80e5-a5df200b8d11', '2027-01-08 06:57:47.90146+00', '2027-01-08 06:57:48.011015+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('moves', 'urn:tidings:depot', 'handled-1', '2027-01-08 06:57:40.518212+00', '2027-01-08 06:57:50.351666+00', 'c44298fc1c14ffffff3e727b1bfd');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e4f9-7da6-af88-c8ca97b42263', '2027-01-08 06:57:50.841853+00', '2027-01-08 06:57:50.931207+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e507-7c88-9316-7d8c854fa03e', '2027-01-08 06:57:50.855783+00', '2027-01-08 06:57:50.973735+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', '2027-01-08 06:57:50.900611+00', '2027-01-08 06:57:51.041586+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e56e-74ad-be7c-30a45ed9205e', '2027-01-08 06:57:50.958292+00', '2027-01-08 06:57:51.044018+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', '2027-01-08 06:57:50.876307+00', '2027-01-08 06:57:51.048432+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', '2027-01-08 06:57:50.923604+00', '2027-01-08 06:57:51.065729+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e4f9-7da6-a162-29890e5945e3.goods.1', '2027-01-08 06:57:50.929574+00', '2027-01-08 06:57:51.093238+00', '89e73c87e4e6ffffff4a1c791d65');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e595-7c88-87df-8092f71e3409', '2027-01-08 06:57:50.997783+00', '2027-01-08 06:57:51.109349+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order', 'urn:tidings:depot', '01a2f416-e57f-7209-af32-41b356818e33', '2027-01-08 06:57:50.975127+00', '2027-01-08 06:57:51.112404+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.1', '2027-01-08 06:57:50.972676+00', '2027-01-08 06:57:51.139945+00', '7abbec71c182ffffff0d1d45dc1e');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e622-7205-ac1f-fcc239448294', '2027-01-08 06:57:51.138126+00', '2027-01-08 06:57:51.261295+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e56e-74ad-ac12-2e2683397fdc.goods.1', '2027-01-08 06:57:51.042385+00', '2027-01-08 06:57:51.300404+00', 'f5d84a1fdbabffffff19e30398b0');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e5f2-7f6d-8cdf-81a2ce8f0982', '2027-01-08 06:57:51.090964+00', '2027-01-08 06:57:51.303536+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e54b-79aa-9565-99b158576ace.goods.1', '2027-01-08 06:57:51.061632+00', '2027-01-08 06:57:51.308155+00', 'd93a14f81fb4fffffffa5bc8afe0');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.goods.1', '2027-01-08 06:57:51.03657+00', '2027-01-08 06:57:51.316314+00', '9ef89bf7c50bffffff5445d6b7b8');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e595-7c88-b81a-d8763b52d8d9.goods.1', '2027-01-08 06:57:51.108403+00', '2027-01-08 06:57:51.340612+00', '127a4bafc38fffffffc4ee80b3b7');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.1', '2027-01-08 06:57:51.110879+00', '2027-01-08 06:57:51.353747+00', 'dd79f1638795ffffff7e81469a1d');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e51c-74ea-97b8-f78452532d60.goods.1', '2027-01-08 06:57:51.044407+00', '2027-01-08 06:57:51.35461+00', '8732db0dc4b1ffffffece3269642');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.money.1', '2027-01-08 06:57:51.251837+00', '2027-01-08 06:57:51.444815+00', '4964ed4d3fd8ffffff8082b150ea');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e4f9-7da6-a162-29890e5945e3.money.1', '2027-01-08 06:57:51.277054+00', '2027-01-08 06:57:51.470462+00', '34b48f04838fffffff8c05c4eb21');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6d1-7f75-868b-b9f69aa94c62', '2027-01-08 06:57:51.313966+00', '2027-01-08 06:57:51.484247+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6c2-7632-a0ea-aba161a32d1b', '2027-01-08 06:57:51.298387+00', '2027-01-08 06:57:51.490769+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6ca-7011-b4de-916ae5422da1', '2027-01-08 06:57:51.306004+00', '2027-01-08 06:57:51.492+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6ea-73b3-be9d-c12181740532', '2027-01-08 06:57:51.338231+00', '2027-01-08 06:57:51.49931+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6f8-7aee-8c84-f4a94b7e65e7', '2027-01-08 06:57:51.352683+00', '2027-01-08 06:57:51.531703+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e6f0-7e57-9361-4bb6cd3545f1', '2027-01-08 06:57:51.344896+00', '2027-01-08 06:57:51.554138+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e74c-779a-8e3b-85f636913db8', '2027-01-08 06:57:51.436475+00', '2027-01-08 06:57:51.656083+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.money.1', '2027-01-08 06:57:51.466363+00', '2027-01-08 06:57:51.663591+00', '5d2fba4f017cffffff0cf95139ee');
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e51c-74ea-97b8-f78452532d60.money.1', '2027-01-08 06:57:51.526272+00', '2027-01-08 06:57:51.682876+00', '5279d6bff71bffffffb1576ab5e1');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e760-7f03-b2ae-faf856b62317', '2027-01-08 06:57:51.456938+00', '2027-01-08 06:57:51.710524+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.2', '2027-01-08 06:57:51.611135+00', '2027-01-08 06:57:51.819524+00', 'f3f68515f646ffffffee98816d12');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e83f-7621-9912-23fcc07cdbe8', '2027-01-08 06:57:51.679383+00', '2027-01-08 06:57:51.822523+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e82b-75f4-ab0c-55151496aeff', '2027-01-08 06:57:51.659372+00', '2027-01-08 06:57:51.832238+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.goods.2', '2027-01-08 06:57:51.823626+00', '2027-01-08 06:57:51.890502+00', '015b3df5f0adffffffdcd09c8bfc');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e8c9-7e6f-8d6b-1c97b6538e5b', '2027-01-08 06:57:51.817902+00', '2027-01-08 06:57:51.909796+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-e910-7a42-9f77-fbceaff66dc8', '2027-01-08 06:57:51.888641+00', '2027-01-08 06:57:52.039181+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('commands', 'urn:tidings:depot', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.2', '2027-01-08 06:57:52.173588+00', '2027-01-08 06:57:52.215903+00', 'c44298fc1c14ffffffc0a424a0a1');
INSERT INTO tidings.inbox_20270108 VALUES ('saga.order.1.replies', 'urn:tidings:depot', '01a2f416-ea56-725b-b6e7-85fe9cee8c5a', '2027-01-08 06:57:52.214147+00', '2027-01-08 06:57:52.294511+00', NULL);
INSERT INTO tidings.inbox_20270108 VALUES ('saga.crossing', 'urn:tidings:depot', '01a2f416-ee70-7359-98c0-b6f40696e426', '2027-01-08 06:57:53.264209+00', '2027-01-08 06:57:53.392501+00', NULL);


--
-- Data for Name: inbox_20270109; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: inbox_20270110; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: inbox_20270111; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: inbox_consumer; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.inbox_consumer VALUES ('moves', '2027-01-08 06:57:40.518212+00', '2027-01-08 06:57:50.382852+00');


--
-- Data for Name: inbox_horizon; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.inbox_horizon VALUES ('1927-02-02 00:00:00+00', true);


--
-- Data for Name: inbox_rest; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.inbox_rest VALUES ('moves', 'urn:tidings:depot', 'handled-3', '2020-01-01 00:00:00+00', '2027-01-08 06:57:50.492417+00', 'c44298fc1c14ffffffd59b41d039');


--
-- Data for Name: inbox_untimed; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.inbox_untimed VALUES ('moves', 'urn:tidings:depot', 'handled-1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:50.351348+00', 'c44298fc1c14ffffff3e727b1bfd');
INSERT INTO tidings.inbox_untimed VALUES ('moves', 'urn:tidings:depot', 'handled-2', '1970-01-01 00:00:00+00', '2027-01-08 06:57:50.409887+00', 'c44298fc1c14ffffffbdb6a962b4');
INSERT INTO tidings.inbox_untimed VALUES ('moves', 'urn:tidings:depot', 'handled-3', '1970-01-01 00:00:00+00', '2027-01-08 06:57:50.49224+00', 'c44298fc1c14ffffffd59b41d039');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e4f9-7da6-a162-29890e5945e3.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.093108+00', '89e73c87e4e6ffffff4a1c791d65');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.13982+00', '7abbec71c182ffffff0d1d45dc1e');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e56e-74ad-ac12-2e2683397fdc.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.300284+00', 'f5d84a1fdbabffffff19e30398b0');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e54b-79aa-9565-99b158576ace.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.30802+00', 'd93a14f81fb4fffffffa5bc8afe0');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.316196+00', '9ef89bf7c50bffffff5445d6b7b8');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e595-7c88-b81a-d8763b52d8d9.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.340483+00', '127a4bafc38fffffffc4ee80b3b7');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.353622+00', 'dd79f1638795ffffff7e81469a1d');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e51c-74ea-97b8-f78452532d60.goods.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.35448+00', '8732db0dc4b1ffffffece3269642');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.money.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.444698+00', '4964ed4d3fd8ffffff8082b150ea');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e4f9-7da6-a162-29890e5945e3.money.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.470336+00', '34b48f04838fffffff8c05c4eb21');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.money.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.663482+00', '5d2fba4f017cffffff0cf95139ee');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e51c-74ea-97b8-f78452532d60.money.1', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.682766+00', '5279d6bff71bffffffb1576ab5e1');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e507-7c88-8e8d-4d2895abf103.goods.2', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.8194+00', 'f3f68515f646ffffffee98816d12');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e534-79c7-be00-042c844cd24f.goods.2', '1970-01-01 00:00:00+00', '2027-01-08 06:57:51.890381+00', '015b3df5f0adffffffdcd09c8bfc');
INSERT INTO tidings.inbox_untimed VALUES ('commands', 'urn:tidings:depot', '01a2f416-e57f-7209-aec1-17ea105a018c.goods.2', '1970-01-01 00:00:00+00', '2027-01-08 06:57:52.215781+00', 'c44298fc1c14ffffffc0a424a0a1');


--
-- Data for Name: instance_trouble; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.instance_trouble VALUES ('killed', '{tick-fails}', '{count}', '{1}', '{NULL}', '{"not now"}', '2027-01-08 06:58:46.50991+00');


--
-- Data for Name: message_history_0; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_1; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_2; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_3; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_4; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_5; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_6; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: message_history_7; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: operator_audit; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.operator_audit OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-08 06:57:46.430225+00', 'operator', 'subscriptions pause', 'queue scales', 'a repair', 1, NULL);
INSERT INTO tidings.operator_audit OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-08 06:57:46.440107+00', 'operator', 'subscriptions resume', 'queue scales', 'repaired', 1, NULL);
INSERT INTO tidings.operator_audit OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-08 06:57:54.247999+00', 'operator', 'archive outside', 'type buoy.moved', 'the coastguard has no Tidings', 1, NULL);


--
-- Data for Name: operator_job; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.operator_job VALUES ('00000000-0000-4000-8000-000000000003', 'REPLAY', 'RUNNING', false, 'queue scales', NULL, 'scales', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 06:57:46.454613+00', 2, 2, '{scales}', 'operator', 'the scales work again', 500, 0.1, 0, 0, 0, 0, '4f879752-c6ae-47f1-b5ad-32bba1fba4fe', 0, 0, true, NULL, NULL, NULL, 0, '2027-01-08 06:57:46.487299+00', '2027-01-08 06:57:46.487299+00', '2027-01-08 06:57:46.487299+00', '2027-01-08 06:57:46.487299+00');


--
-- Data for Name: operator_job_letters; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.operator_job_letters VALUES ('00000000-0000-4000-8000-000000000003', 0, '{1,2}');


--
-- Data for Name: operator_note; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: outbox; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.outbox VALUES (49, 1, '2027-01-08 06:57:50.341697+00', 'held', true, 'parcel.events', 'parcel.audited', '01a2f416-e2dc-7b75-b5fd-599745c9151b', 'urn:tidings:depot', 'parcel.audited', '2027-01-08 06:57:50.300716+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2dc-7b75-b5fd-599745c9151b', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653264632d376237352d623566642d353939373435633931353162222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e61756469746564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3330303731365a222c227375626a656374223a2268656c64222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e617564697465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653264632d376237352d623566642d353939373435633931353162222c2264617461223a7b2270617263656c223a2268656c64222c2273746570223a317d7d', '2027-01-08 06:57:53.697691+00', 'no queue is bound to exchange parcel.events for routing key parcel.audited', 2, NULL, 1374974191640403281, NULL);
INSERT INTO tidings.outbox VALUES (49, 2, '2027-01-08 06:57:50.349582+00', 'held', true, 'parcel.events', 'parcel.audited', '01a2f416-e2dc-7d75-95e4-3e55525abc9a', 'urn:tidings:depot', 'parcel.audited', '2027-01-08 06:57:50.300841+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-e2dc-7d75-95e4-3e55525abc9a', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653264632d376437352d393565342d336535353532356162633961222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e61756469746564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3330303834315a222c227375626a656374223a2268656c64222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e617564697465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653264632d376437352d393565342d336535353532356162633961222c2264617461223a7b2270617263656c223a2268656c64222c2273746570223a327d7d', 'infinity', 'behind an earlier message of its subject', 0, NULL, 1374974191640403282, NULL);
INSERT INTO tidings.outbox VALUES (48, 1, '2027-01-08 06:57:53.976067+00', 'unsent', false, 'parcel.events', 'parcel.weighed', '01a2f416-f128-7e5f-871c-3af816b80277', 'urn:tidings:depot', 'parcel.weighed', '2027-01-08 06:57:53.960898+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-f128-7e5f-871c-3af816b80277","cloudEvents_dataschema":"urn:tidings:schema:parcel.weighed:1.0.0","cloudEvents_id":"01a2f416-f128-7e5f-871c-3af816b80277","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"unsent","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:53.960898Z","cloudEvents_type":"parcel.weighed","x-tenant":"acme"}', '01a2f416-f128-7e5f-871c-3af816b80277', NULL, NULL, '\x7b2270617263656c223a22756e73656e74227d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (53, 5, '2027-01-08 06:57:53.99236+00', 'accepted-outbox', true, '', 'hold', 'accepted-outbox-1', 'urn:toll#toll.paid', 'toll.paid', '2027-01-08 06:57:53.979711+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"accepted-outbox-1","cloudEvents_id":"accepted-outbox-1","cloudEvents_source":"urn:toll#toll.paid","cloudEvents_specversion":"1.0","cloudEvents_time":"2027-01-08T06:57:53.979711818Z","cloudEvents_type":"toll.paid"}', 'accepted-outbox-1', NULL, NULL, '\x7b22636172223a2261636365707465642d6f7574626f78222c2273746570223a317d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (53, 6, '2027-01-08 06:57:54.002302+00', 'accepted-outbox', true, '', 'hold', 'accepted-outbox-2', 'urn:toll#cargo.stowed', 'cargo.stowed', '2027-01-08 06:57:53.979711+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"accepted-outbox-2","cloudEvents_id":"accepted-outbox-2","cloudEvents_source":"urn:toll#cargo.stowed","cloudEvents_specversion":"1.0","cloudEvents_subject":"accepted-outbox","cloudEvents_time":"2027-01-08T06:57:53.979711818Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', 'accepted-outbox-2', NULL, NULL, '\x00ffc30261636365707465642d6f7574626f78', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (1, 1, '2027-01-08 06:57:54.015835+00', 'coded-outbox', false, 'cargo.events', 'cargo.stowed', '01a2f416-f155-7b40-8349-c0bf5b4147e8', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:54.005703+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-f155-7b40-8349-c0bf5b4147e8","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-f155-7b40-8349-c0bf5b4147e8","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-outbox","cloudEvents_time":"2027-01-08T06:57:54.005703Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-f155-7b40-8349-c0bf5b4147e8', NULL, NULL, '\x00ffc301636f6465642d6f7574626f78', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (17, 4, '2027-01-08 06:57:54.016368+00', 'forwarded-outbox', false, 'ferry.events', 'ferry.sailed', '01a2f416-f156-7559-accc-e967a281fb49', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:54.006334+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-f156-7559-accc-e967a281fb49', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d663135362d373535392d616363632d653936376132383166623439222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35342e3030363333345a222c227375626a656374223a22666f727761726465642d6f7574626f78222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d663135362d373535392d616363632d653936376132383166623439222c2264617461223a7b226665727279223a22666f727761726465642d6f7574626f78222c2273746570223a317d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (1, 2, '2027-01-08 06:57:54.016458+00', 'coded-outbox', false, 'cargo.events', 'cargo.stowed', '01a2f416-f156-783e-b53c-9b5252791146', 'urn:tidings:depot', 'cargo.stowed', '2027-01-08 06:57:54.006515+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f416-f156-783e-b53c-9b5252791146","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f416-f156-783e-b53c-9b5252791146","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-outbox","cloudEvents_time":"2027-01-08T06:57:54.006515Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f416-f156-783e-b53c-9b5252791146', NULL, NULL, '\x00ffc302636f6465642d6f7574626f78', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (17, 5, '2027-01-08 06:57:54.016542+00', 'forwarded-outbox', false, 'ferry.events', 'ferry.sailed', '01a2f416-f156-7acd-a41f-7c670f829eaf', 'urn:tidings:depot', 'ferry.sailed', '2027-01-08 06:57:54.006675+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-f156-7acd-a41f-7c670f829eaf', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d663135362d376163642d613431662d376336373066383239656166222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35342e3030363637355a222c227375626a656374223a22666f727761726465642d6f7574626f78222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d663135362d376163642d613431662d376336373066383239656166222c2264617461223a7b226665727279223a22666f727761726465642d6f7574626f78222c2273746570223a327d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (37, 4, '2027-01-08 06:57:54.027934+00', 'handled', false, 'parcel.events', 'parcel.moved', 'handled-1', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:40.518212+00', 'application/cloudevents+json; charset=UTF-8', 'handled-1', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a34302e3531383231323830315a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d31222c22746964696e677372756e223a2263343432393866633163313466666666666633653732376231626664222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a317d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (37, 5, '2027-01-08 06:57:54.02845+00', 'handled', false, 'parcel.events', 'parcel.moved', 'handled-2', 'urn:tidings:depot', 'parcel.moved', '1970-01-01 00:00:00+00', 'application/cloudevents+json; charset=UTF-8', 'handled-2', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22313937302d30312d30315430303a30303a30305a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d32222c22746964696e677372756e223a2263343432393866633163313466666666666662646236613936326234222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a327d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (37, 6, '2027-01-08 06:57:54.028541+00', 'handled', false, 'parcel.events', 'parcel.moved', 'handled-3', 'urn:tidings:depot', 'parcel.moved', '2020-01-01 00:00:00+00', 'application/cloudevents+json; charset=UTF-8', 'handled-3', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2268616e646c65642d33222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032302d30312d30315430303a30303a30305a222c227375626a656374223a2268616e646c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2268616e646c65642d33222c22746964696e677372756e223a2263343432393866633163313466666666666664353962343164303339222c2264617461223a7b2270617263656c223a2268616e646c6564222c2273746570223a337d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (7, 3, '2027-01-08 06:57:54.03961+00', 'waiting', false, 'parcel.events', 'parcel.moved', '01a2f416-f16d-79e0-8468-75df9dcaacff', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:54.029617+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-f16d-79e0-8468-75df9dcaacff', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d663136642d373965302d383436382d373564663964636161636666222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35342e3032393631375a222c227375626a656374223a2277616974696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d663136642d373965302d383436382d373564663964636161636666222c2264617461223a7b2270617263656c223a2277616974696e67222c2273746570223a317d7d', NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO tidings.outbox VALUES (7, 4, '2027-01-08 06:57:54.040075+00', 'waiting', false, 'parcel.events', 'parcel.moved', '01a2f416-f16d-7ab9-9767-3a5bd1f4f300', 'urn:tidings:depot', 'parcel.moved', '2027-01-08 06:57:54.02967+00', 'application/cloudevents+json; charset=UTF-8', '01a2f416-f16d-7ab9-9767-3a5bd1f4f300', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d663136642d376162392d393736372d336135626431663466333030222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35342e3032393637305a222c227375626a656374223a2277616974696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d663136642d376162392d393736372d336135626431663466333030222c2264617461223a7b2270617263656c223a2277616974696e67222c2273746570223a327d7d', NULL, NULL, 0, NULL, NULL, NULL);


--
-- Data for Name: outbox_floor; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.outbox_floor VALUES (6, 1, 4, '1799391460026362 16402 16438');
INSERT INTO tidings.outbox_floor VALUES (19, 1, 4, '1799391460026362 16402 16451');
INSERT INTO tidings.outbox_floor VALUES (31, 1, 4, '1799391460026362 16402 16463');
INSERT INTO tidings.outbox_floor VALUES (36, 1, 6, '1799391460026362 16402 16468');
INSERT INTO tidings.outbox_floor VALUES (4, 2, 7, '1799391460026362 16402 16436');
INSERT INTO tidings.outbox_floor VALUES (7, 2, 7, '1799391460026362 16402 16439');
INSERT INTO tidings.outbox_floor VALUES (8, 1, 7, '1799391460026362 16402 16440');
INSERT INTO tidings.outbox_floor VALUES (11, 2, 7, '1799391460026362 16402 16443');
INSERT INTO tidings.outbox_floor VALUES (12, 1, 7, '1799391460026362 16402 16444');
INSERT INTO tidings.outbox_floor VALUES (15, 2, 7, '1799391460026362 16402 16447');
INSERT INTO tidings.outbox_floor VALUES (17, 3, 7, '1799391460026362 16402 16449');
INSERT INTO tidings.outbox_floor VALUES (22, 1, 7, '1799391460026362 16402 16454');
INSERT INTO tidings.outbox_floor VALUES (23, 1, 7, '1799391460026362 16402 16455');
INSERT INTO tidings.outbox_floor VALUES (26, 7, 7, '1799391460026362 16402 16458');
INSERT INTO tidings.outbox_floor VALUES (28, 2, 7, '1799391460026362 16402 16460');
INSERT INTO tidings.outbox_floor VALUES (32, 5, 7, '1799391460026362 16402 16464');
INSERT INTO tidings.outbox_floor VALUES (41, 6, 7, '1799391460026362 16402 16473');
INSERT INTO tidings.outbox_floor VALUES (44, 4, 7, '1799391460026362 16402 16476');
INSERT INTO tidings.outbox_floor VALUES (46, 1, 7, '1799391460026362 16402 16478');
INSERT INTO tidings.outbox_floor VALUES (49, 0, 7, '1799391460026362 16402 16481');
INSERT INTO tidings.outbox_floor VALUES (53, 3, 7, '1799391460026362 16402 16485');
INSERT INTO tidings.outbox_floor VALUES (54, 2, 7, '1799391460026362 16402 16486');
INSERT INTO tidings.outbox_floor VALUES (55, 1, 7, '1799391460026362 16402 16487');
INSERT INTO tidings.outbox_floor VALUES (60, 3, 7, '1799391460026362 16402 16492');
INSERT INTO tidings.outbox_floor VALUES (62, 1, 7, '1799391460026362 16402 16494');
INSERT INTO tidings.outbox_floor VALUES (63, 7, 7, '1799391460026362 16402 16495');


--
-- Data for Name: outbox_lane; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.outbox_lane VALUES (0, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (1, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (2, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (3, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (4, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (5, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (6, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (7, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (8, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (9, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (10, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (11, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (12, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (13, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (14, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (15, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (16, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (17, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (18, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (19, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (20, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (21, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (22, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (23, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (24, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (25, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (26, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (27, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (28, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (29, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (30, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (31, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (32, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (33, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (34, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (35, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (36, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (37, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (38, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (39, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (40, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (41, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (42, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (43, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (44, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (45, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (46, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (47, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (48, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (49, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (50, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (51, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (52, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (53, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (54, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (55, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (56, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (57, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (58, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (59, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (60, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (61, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (62, NULL, 7, '-infinity');
INSERT INTO tidings.outbox_lane VALUES (63, NULL, 7, '-infinity');


--
-- Data for Name: outbox_relay; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: outbox_route; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.outbox_route VALUES ('parcel.weighed', 'parcel.events', 'parcel.weighed', '2027-01-08 06:57:46.274297+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('customs.declared', 'customs.events', 'customs.declared', '2027-01-08 06:57:47.411361+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('customs.paid', 'customs.events', 'customs.paid', '2027-01-08 06:57:47.411361+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('customs.inspected', 'customs.events', 'customs.inspected', '2027-01-08 06:57:47.411361+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('parcel.labelled', 'parcel.events', 'parcel.labelled', '2027-01-08 06:57:49.075781+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('parcel.moved', 'parcel.events', 'parcel.moved', '2027-01-08 06:57:50.345969+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('order.placed', 'order.events', 'order.placed', '2027-01-08 06:57:50.906688+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('cargo.stowed', 'cargo.events', 'cargo.stowed', '2027-01-08 06:57:53.0005+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('ferry.sailed', 'ferry.events', 'ferry.sailed', '2027-01-08 06:57:53.0005+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('crossing.booked', 'crossing.events', 'crossing.booked', '2027-01-08 06:57:53.364241+00', true, 0, NULL, 0, 0, 0, false, false);
INSERT INTO tidings.outbox_route VALUES ('buoy.moved', 'buoy.events', 'buoy.moved', '2027-01-08 06:57:49.633876+00', false, 2, '2027-01-08 06:57:53.386197+00', 2, 56, 0, false, false);


--
-- Data for Name: outbox_unrouted; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.outbox_unrouted OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-08 06:57:53.404779+00', 'buoy.moved', 15, 'unrouted', 'buoy.events', 'buoy.moved', '01a2f416-ee68-79a6-9294-7b4d766c500a', 'urn:tidings:depot', 'buoy.moved', '2027-01-08 06:57:53.256603+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-ee68-79a6-9294-7b4d766c500a","cloudEvents_dataschema":"urn:tidings:schema:buoy.moved:1.0.0","cloudEvents_id":"01a2f416-ee68-79a6-9294-7b4d766c500a","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"unrouted","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:53.256603Z","cloudEvents_type":"buoy.moved","x-tenant":"acme"}', '01a2f416-ee68-79a6-9294-7b4d766c500a', NULL, NULL, '\x7b2262756f79223a22756e726f75746564222c2273746570223a317d');
INSERT INTO tidings.outbox_unrouted OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-08 06:57:53.411448+00', 'buoy.moved', 15, 'unrouted', 'buoy.events', 'buoy.moved', '01a2f416-ee70-7063-b698-6ac9dfdddec6', 'urn:tidings:depot', 'buoy.moved', '2027-01-08 06:57:53.264024+00', 'application/json; tidings-headers={"cloudEvents_correlationid":"01a2f416-ee70-7063-b698-6ac9dfdddec6","cloudEvents_dataschema":"urn:tidings:schema:buoy.moved:1.0.0","cloudEvents_id":"01a2f416-ee70-7063-b698-6ac9dfdddec6","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"unrouted","cloudEvents_tenant":"acme","cloudEvents_time":"2027-01-08T06:57:53.264024Z","cloudEvents_type":"buoy.moved","x-tenant":"acme"}', '01a2f416-ee70-7063-b698-6ac9dfdddec6', NULL, NULL, '\x7b2262756f79223a22756e726f75746564222c2273746570223a327d');


--
-- Data for Name: personal_key; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.personal_key VALUES ('ada', '2724be66-1bd5-4439-bdf7-ab6895b372c0', 'a3f0392f', 'iMykPurhQbQLtKFkgRehe/N4PGY62zkCu9ERm8vWZkcDlCRR+TyvtLoTJ+uJaKP48qd2v/CpWEpFpFVc', '2027-01-08 06:57:44.238444+00');
INSERT INTO tidings.personal_key VALUES ('parked', '087cc5ba-287a-422d-8176-a68fd26af719', 'a3f0392f', 'vbKVkhKNITqDku23N8inPAF4PBnPOqDAiH39P3pOOYdOlCzJZldkE/VOqaQa8iuhRzbZSRJpIojCvV3a', '2027-01-08 06:57:44.453375+00');
INSERT INTO tidings.personal_key VALUES ('unprojected', '036418a3-7580-4aac-ac4f-4795226f3477', 'a3f0392f', 'tWGlYqW+sVSr5QB6ATiicrwtXAG2Fmc6KrkOIHsLBaZdMPyBbpazbyZsgGiJzDphREpM3P48YFkxucUs', '2027-01-08 06:57:45.438162+00');


--
-- Data for Name: recurrence; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.recurrence VALUES ('urn:tidings:depot', 'count', '2027-01-08 06:57:45+00', '2027-01-08 06:58:00+00');


--
-- Data for Name: saga; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga VALUES ('01a2f416-d5b1-7f8e-bcdc-2d293c1e7354', 'customs', 1, 'uninspected', 'RUNNING', NULL, '{"limit": "2126-12-15T06:57:46.929883955Z", "parcel": "uninspected", "opening": "2027-01-08T06:57:46.929883955Z"}', '{"steps": [{"done": false, "name": "inspection", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:46.990886Z", "wake_at": "2126-12-15T06:57:46.929883Z", "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "EVENT"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2126-12-15 06:57:46.929883+00', NULL, NULL, '01a2f416-d5b1-7f8e-a43c-e1b4300e31b0', 0, 0, NULL, NULL, '2027-01-08 06:57:47.087421+00', '2027-01-08 06:57:47.087421+00');
INSERT INTO tidings.saga VALUES ('01a2f416-d5c0-7a25-969a-dc97b83ceba2', 'customs', 1, 'expiring', 'RUNNING', NULL, '{"limit": "2027-01-08T06:58:46.929883955Z", "parcel": "expiring", "opening": "2027-01-08T06:57:46.929883955Z"}', '{"steps": [{"done": false, "name": "inspection", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:47.037090Z", "wake_at": "2027-01-08T06:58:46.929883Z", "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "EVENT"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:58:46.929883+00', NULL, NULL, '01a2f416-d5c0-7a25-b6cf-613ba9381505', 0, 0, NULL, NULL, '2027-01-08 06:57:47.091714+00', '2027-01-08 06:57:47.091714+00');
INSERT INTO tidings.saga VALUES ('01a2f416-d5c0-7dc7-a9a9-9d94733fed17', 'customs', 1, 'sleeping', 'RUNNING', NULL, '{"limit": "2126-12-15T06:57:46.929883955Z", "parcel": "sleeping", "opening": "2027-01-08T06:58:46.929883955Z"}', '{"steps": [{"done": false, "name": "inspection", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "opening", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:47.356524Z", "wake_at": "2027-01-08T06:58:46.929883Z", "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "TIME"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:58:46.929883+00', NULL, NULL, '01a2f416-d5c0-7dc7-99d1-d84730742551', 1, 0, NULL, NULL, '2027-01-08 06:57:47.149165+00', '2027-01-08 06:57:47.375783+00');
INSERT INTO tidings.saga VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 'customs', 1, 'unpaid', 'RUNNING', NULL, '{"limit": "2126-12-15T06:57:46.929883955Z", "parcel": "unpaid", "opening": "2027-01-08T06:57:46.929883955Z"}', '{"steps": [{"done": false, "name": "inspection", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "opening", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "duty", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:47.990785Z", "wake_at": null, "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "EVENT"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', NULL, NULL, NULL, '01a2f416-d5be-76cd-bdca-1b47f015cbd3', 3, 0, NULL, NULL, '2027-01-08 06:57:47.191021+00', '2027-01-08 06:57:48.001377+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 'order', 1, 'completed', 'COMPLETED', NULL, '{"order": "completed"}', '{"steps": [{"done": true, "name": "goods", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": true, "name": "money", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', NULL, NULL, NULL, '01a2f416-e4f9-7da6-af88-c8ca97b42263', 2, 0, NULL, NULL, '2027-01-08 06:57:50.92503+00', '2027-01-08 06:57:51.703659+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 'order', 1, 'compensated', 'COMPENSATED', '100% + ''Grüße'' \ "declined" - 💳
second line', '{"order": "compensated"}', '{"steps": [{"done": true, "name": "goods", "phase": "COMPENSATED", "round": 0, "sent_at": null, "wake_at": null, "commands": 2, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "money", "phase": "REFUSED", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}], "reason": "100% + ''Grüße'' \\ \"declined\" - 💳\nsecond line", "deadline": null, "cancelled": false, "stuck_reason": null}', NULL, NULL, NULL, '01a2f416-e507-7c88-9316-7d8c854fa03e', 3, 0, NULL, NULL, '2027-01-08 06:57:50.970071+00', '2027-01-08 06:57:51.903875+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 'order', 1, 'stuck', 'STUCK', '100% + ''Grüße'' \ "declined" - 💳
second line; 100% + ''Grüße'' \ "declined" - 💳
second line', '{"order": "stuck"}', '{"steps": [{"done": true, "name": "goods", "phase": "COMPENSATING", "round": 1, "sent_at": "2027-01-08T06:57:51.810202Z", "wake_at": null, "commands": 2, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "PERSON"}, {"done": false, "name": "money", "phase": "REFUSED", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}], "reason": "100% + ''Grüße'' \\ \"declined\" - 💳\nsecond line", "deadline": null, "cancelled": false, "stuck_reason": "100% + ''Grüße'' \\ \"declined\" - 💳\nsecond line"}', NULL, NULL, NULL, '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', 3, 0, NULL, NULL, '2027-01-08 06:57:51.035494+00', '2027-01-08 06:57:52.025318+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 'order', 1, 'cancelled', 'CANCELLED', 'cancelled: by the customer', '{"order": "cancelled"}', '{"steps": [{"done": true, "name": "goods", "phase": "COMPENSATED", "round": 0, "sent_at": null, "wake_at": null, "commands": 2, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "money", "phase": "UNKNOWN", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}], "reason": "cancelled: by the customer", "deadline": null, "cancelled": true, "stuck_reason": null}', NULL, NULL, NULL, '01a2f416-e57f-7209-af32-41b356818e33', 3, 0, NULL, NULL, '2027-01-08 06:57:51.106326+00', '2027-01-08 06:57:52.293506+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e54b-79aa-9565-99b158576ace', 'order', 1, 'running', 'RUNNING', NULL, '{"order": "running"}', '{"steps": [{"done": true, "name": "goods", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "money", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:51.460826Z", "wake_at": "2027-01-08T06:58:52.480234Z", "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "REPLY"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:58:52.480234+00', NULL, NULL, '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', 3, 0, NULL, NULL, '2027-01-08 06:57:51.060609+00', '2027-01-08 06:57:52.487533+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e56e-74ad-ac12-2e2683397fdc', 'order', 1, 'overdue', 'RUNNING', NULL, '{"order": "overdue"}', '{"steps": [{"done": true, "name": "goods", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "money", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:51.455855Z", "wake_at": "2027-01-08T06:58:52.480234Z", "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "REPLY"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:58:52.480234+00', NULL, NULL, '01a2f416-e56e-74ad-be7c-30a45ed9205e', 3, 0, NULL, NULL, '2027-01-08 06:57:51.040513+00', '2027-01-08 06:57:52.487676+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e595-7c88-b81a-d8763b52d8d9', 'order', 1, 'unwanted', 'RUNNING', NULL, '{"order": "unwanted"}', '{"steps": [{"done": true, "name": "goods", "phase": "DONE", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}, {"done": false, "name": "money", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:51.469776Z", "wake_at": "2027-01-08T06:58:52.554581Z", "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "REPLY"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:57:54.146339+00', 'CANCEL', 'by the customer', '01a2f416-e595-7c88-87df-8092f71e3409', 3, 0, NULL, NULL, '2027-01-08 06:57:51.104056+00', '2027-01-08 06:57:52.558934+00');
INSERT INTO tidings.saga VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 'order', 1, 'compensating', 'COMPENSATING', '100% + ''Grüße'' \ "declined" - 💳
second line', '{"order": "compensating"}', '{"steps": [{"done": true, "name": "goods", "phase": "COMPENSATING", "round": 0, "sent_at": "2027-01-08T06:57:51.797140Z", "wake_at": "2027-01-08T06:58:52.827262Z", "commands": 2, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "REPLY"}, {"done": false, "name": "money", "phase": "REFUSED", "round": 0, "sent_at": null, "wake_at": null, "commands": 1, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": null}], "reason": "100% + ''Grüße'' \\ \"declined\" - 💳\nsecond line", "deadline": null, "cancelled": false, "stuck_reason": null}', '2027-01-08 06:58:52.827262+00', NULL, NULL, '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', 4, 0, NULL, NULL, '2027-01-08 06:57:51.043116+00', '2027-01-08 06:57:52.834111+00');
INSERT INTO tidings.saga VALUES ('01a2f416-ee70-7359-93c6-e55bd4138df3', 'crossing', 1, 'crossing', 'RUNNING', NULL, '{"crossing": "crossing"}', '{"steps": [{"done": false, "name": "boarding", "phase": "RUNNING", "round": 0, "sent_at": "2027-01-08T06:57:53.315322Z", "wake_at": null, "commands": 0, "extended": false, "uncertain": false, "unanswered": 0, "waiting_for": "EVENT"}], "reason": null, "deadline": null, "cancelled": false, "stuck_reason": null}', NULL, NULL, NULL, '01a2f416-ee70-7359-98c0-b6f40696e426', 0, 0, NULL, NULL, '2027-01-08 06:57:53.352126+00', '2027-01-08 06:57:53.352126+00');


--
-- Data for Name: saga_event; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'inspection', 'undeclared', 1, '\x029f70af4bb05078ff02543dd4b5001bf6e2e66395e40e88cee3e2bd1fa8673a', '01a2f416-d5c1-7550-8761-001ec6de2eba', 'customs.inspected', '2126-12-15 06:57:47.132929+00', '2126-12-15 06:57:47.132929+00', 'saga.customs.events', 'customs.events', 'customs.inspected', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5c1-7550-8761-001ec6de2eba","correlationId":"01a2f416-d5c1-7550-8761-001ec6de2eba","type":"customs.inspected","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.945332Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373535302d383736312d303031656336646532656261222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353333325a222c227375626a656374223a22756e6465636c61726564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373535302d383736312d303031656336646532656261222c2264617461223a7b2270617263656c223a22756e6465636c61726564227d7d');
INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'inspection', 'unpaid', 2, '\xdbf390c2166c15042817853d45b51c555e8e64e05d042c0f8d97b1a1acc9b09b', '01a2f416-d5be-7c11-a6c1-3d4be4cc611f', 'customs.inspected', '2126-12-15 06:57:47.143801+00', '2126-12-15 06:57:47.143801+00', 'saga.customs.events', 'customs.events', 'customs.inspected', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5be-7c11-a6c1-3d4be4cc611f","correlationId":"01a2f416-d5be-7c11-a6c1-3d4be4cc611f","type":"customs.inspected","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.942754Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562652d376331312d613663312d336434626534636336313166222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934323735345a222c227375626a656374223a22756e70616964222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562652d376331312d613663312d336434626534636336313166222c2264617461223a7b2270617263656c223a22756e70616964227d7d');
INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'inspection', 'sleeping', 3, '\xe6ecbe5eda8a973977c269528dd90dbe5a30c1e240dea1128a0f636b7fb7118a', '01a2f416-d5c1-710b-9587-f690474c81c5', 'customs.inspected', '2126-12-15 06:57:47.150712+00', '2126-12-15 06:57:47.150712+00', 'saga.customs.events', 'customs.events', 'customs.inspected', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5c1-710b-9587-f690474c81c5","correlationId":"01a2f416-d5c1-710b-9587-f690474c81c5","type":"customs.inspected","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.945065Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373130622d393538372d663639303437346338316335222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e696e73706563746564222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353036355a222c227375626a656374223a22736c656570696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e696e737065637465643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373130622d393538372d663639303437346338316335222c2264617461223a7b2270617263656c223a22736c656570696e67227d7d');
INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'duty', 'uninspected', 4, '\x388ba25c8bf1957ab1d7fad4c4a7acd1214c3a03c567b7caf48067b3f5a4116b', '01a2f416-d5b7-7bd3-8633-bae38ae585a9', 'customs.paid', '2126-12-15 06:57:47.155486+00', '2126-12-15 06:57:47.155486+00', 'saga.customs.events', 'customs.events', 'customs.paid', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5b7-7bd3-8633-bae38ae585a9","correlationId":"01a2f416-d5b7-7bd3-8633-bae38ae585a9","type":"customs.paid","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.935739Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643562372d376264332d383633332d626165333861653538356139222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3933353733395a222c227375626a656374223a22756e696e73706563746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643562372d376264332d383633332d626165333861653538356139222c2264617461223a7b2270617263656c223a22756e696e73706563746564227d7d');
INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'duty', 'undeclared', 5, '\x08ba077d71520cddf989dbe1fd0e1d8bcce4feb1f454bd14e1d341309a61d257', '01a2f416-d5c1-775d-af42-e8d905b1983a', 'customs.paid', '2126-12-15 06:57:47.225454+00', '2126-12-15 06:57:47.225454+00', 'saga.customs.events', 'customs.events', 'customs.paid', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5c1-775d-af42-e8d905b1983a","correlationId":"01a2f416-d5c1-775d-af42-e8d905b1983a","type":"customs.paid","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.945460Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373735642d616634322d653864393035623139383361222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353436305a222c227375626a656374223a22756e6465636c61726564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373735642d616634322d653864393035623139383361222c2264617461223a7b2270617263656c223a22756e6465636c61726564227d7d');
INSERT INTO tidings.saga_event OVERRIDING SYSTEM VALUE VALUES ('customs', 'duty', 'sleeping', 6, '\x63c88eec61c6e575c0ca2f8ea0d0bd35e486ab688a1c3baf9bd26988d0ec4650', '01a2f416-d5c1-7330-bf53-ac8d4508af01', 'customs.paid', '2126-12-15 06:57:47.237076+00', '2126-12-15 06:57:47.237076+00', 'saga.customs.events', 'customs.events', 'customs.paid', '{"contentType":"application/cloudevents+json; charset=UTF-8","messageId":"01a2f416-d5c1-7330-bf53-ac8d4508af01","correlationId":"01a2f416-d5c1-7330-bf53-ac8d4508af01","type":"customs.paid","appId":"urn:tidings:depot","timestamp":{"$time":"2027-01-08T06:57:46.945199Z"},"headers":{"tidings-copy":"first"}}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d643563312d373333302d626635332d616338643435303861663031222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a22637573746f6d732e70616964222c2274696d65223a22323032372d30312d30385430363a35373a34362e3934353139395a222c227375626a656374223a22736c656570696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a637573746f6d732e706169643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d643563312d373333302d626635332d616338643435303861663031222c2264617461223a7b2270617263656c223a22736c656570696e67227d7d');


--
-- Data for Name: saga_participation; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga_participation VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 'goods', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e56e-74ad-ac12-2e2683397fdc', 'goods', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e54b-79aa-9565-99b158576ace', 'goods', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e595-7c88-b81a-d8763b52d8d9', 'goods', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 'goods', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 'money', false, 'order.verdict', '{"done": false}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 'money', false, 'order.verdict', '{"done": true}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 'money', false, 'order.verdict', '{"done": false}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 'money', false, 'order.verdict', '{"done": false}', NULL, NULL, 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 'goods', false, 'order.verdict', '{"done": true}', 'order.verdict', '{"done": true}', 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 'goods', false, 'order.verdict', '{"done": true}', 'order.verdict', '{"done": false}', 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 'goods', false, 'order.verdict', '{"done": true}', 'order.verdict', '{"done": true}', 0);
INSERT INTO tidings.saga_participation VALUES ('01a2f416-ee70-7359-93c6-e55bd4138df3', 'tidings context', false, 'tidings.context', '"tenant=acme"', NULL, NULL, 0);


--
-- Data for Name: saga_transition; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5b1-7f8e-bcdc-2d293c1e7354', 0, '2027-01-08 06:57:47.088314+00', 'customs.declared', '01a2f416-d5b1-7f8e-a43c-e1b4300e31b0', NULL, 'RUNNING', 'inspection: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5c0-7a25-969a-dc97b83ceba2', 0, '2027-01-08 06:57:47.092334+00', 'customs.declared', '01a2f416-d5c0-7a25-b6cf-613ba9381505', NULL, 'RUNNING', 'inspection: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5c0-7dc7-a9a9-9d94733fed17', 0, '2027-01-08 06:57:47.149304+00', 'customs.declared', '01a2f416-d5c0-7dc7-99d1-d84730742551', NULL, 'RUNNING', 'inspection: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 0, '2027-01-08 06:57:47.191147+00', 'customs.declared', '01a2f416-d5be-76cd-bdca-1b47f015cbd3', NULL, 'RUNNING', 'inspection: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5c0-7dc7-a9a9-9d94733fed17', 1, '2027-01-08 06:57:47.376234+00', 'customs.inspected', '01a2f416-d5c1-710b-9587-f690474c81c5', 'RUNNING', 'RUNNING', 'inspection: RUNNING → DONE, opening: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 1, '2027-01-08 06:57:47.385554+00', 'customs.inspected', '01a2f416-d5be-7c11-a6c1-3d4be4cc611f', 'RUNNING', 'RUNNING', 'inspection: RUNNING → DONE, opening: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 3, '2027-01-08 06:57:48.001853+00', 'the time of opening was up', '01a2f416-d97d-775d-80e5-a5df200b8d11', 'RUNNING', 'RUNNING', 'opening: RUNNING → DONE, duty: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 0, '2027-01-08 06:57:50.926644+00', 'order.placed', '01a2f416-e4f9-7da6-af88-c8ca97b42263', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 0, '2027-01-08 06:57:50.97062+00', 'order.placed', '01a2f416-e507-7c88-9316-7d8c854fa03e', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 0, '2027-01-08 06:57:51.036108+00', 'order.placed', '01a2f416-e534-79c7-b1e4-0cc2fedc8c6c', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e56e-74ad-ac12-2e2683397fdc', 0, '2027-01-08 06:57:51.041101+00', 'order.placed', '01a2f416-e56e-74ad-be7c-30a45ed9205e', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 0, '2027-01-08 06:57:51.04366+00', 'order.placed', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e54b-79aa-9565-99b158576ace', 0, '2027-01-08 06:57:51.061186+00', 'order.placed', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e595-7c88-b81a-d8763b52d8d9', 0, '2027-01-08 06:57:51.104619+00', 'order.placed', '01a2f416-e595-7c88-87df-8092f71e3409', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 0, '2027-01-08 06:57:51.106824+00', 'order.placed', '01a2f416-e57f-7209-af32-41b356818e33', NULL, 'RUNNING', 'goods: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 1, '2027-01-08 06:57:51.256523+00', 'order.verdict', '01a2f416-e622-7205-ac1f-fcc239448294', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 1, '2027-01-08 06:57:51.293865+00', 'order.verdict', '01a2f416-e5f2-7f6d-8cdf-81a2ce8f0982', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 1, '2027-01-08 06:57:51.474057+00', 'order.verdict', '01a2f416-e6d1-7f75-868b-b9f69aa94c62', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e54b-79aa-9565-99b158576ace', 1, '2027-01-08 06:57:51.47843+00', 'order.verdict', '01a2f416-e6ca-7011-b4de-916ae5422da1', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e56e-74ad-ac12-2e2683397fdc', 1, '2027-01-08 06:57:51.478661+00', 'order.verdict', '01a2f416-e6c2-7632-a0ea-aba161a32d1b', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e595-7c88-b81a-d8763b52d8d9', 1, '2027-01-08 06:57:51.490354+00', 'order.verdict', '01a2f416-e6ea-73b3-be9d-c12181740532', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 1, '2027-01-08 06:57:51.528345+00', 'order.verdict', '01a2f416-e6f8-7aee-8c84-f4a94b7e65e7', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 1, '2027-01-08 06:57:51.552573+00', 'order.verdict', '01a2f416-e6f0-7e57-9361-4bb6cd3545f1', 'RUNNING', 'RUNNING', 'goods: RUNNING → DONE, money: RUNNING', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 2, '2027-01-08 06:57:51.648028+00', 'order.verdict', '01a2f416-e74c-779a-8e3b-85f636913db8', 'RUNNING', 'COMPENSATING', 'goods: DONE → COMPENSATING (command 2), money: RUNNING → REFUSED', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e4f9-7da6-a162-29890e5945e3', 2, '2027-01-08 06:57:51.704096+00', 'order.verdict', '01a2f416-e760-7f03-b2ae-faf856b62317', 'RUNNING', 'COMPLETED', 'money: RUNNING → DONE', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e51c-74ea-97b8-f78452532d60', 2, '2027-01-08 06:57:51.812832+00', 'order.verdict', '01a2f416-e83f-7621-9912-23fcc07cdbe8', 'RUNNING', 'COMPENSATING', 'goods: DONE → COMPENSATING (command 2), money: RUNNING → REFUSED', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 2, '2027-01-08 06:57:51.828889+00', 'order.verdict', '01a2f416-e82b-75f4-ab0c-55151496aeff', 'RUNNING', 'COMPENSATING', 'goods: DONE → COMPENSATING (command 2), money: RUNNING → REFUSED', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e507-7c88-8e8d-4d2895abf103', 3, '2027-01-08 06:57:51.904309+00', 'order.verdict', '01a2f416-e8c9-7e6f-8d6b-1c97b6538e5b', 'COMPENSATING', 'COMPENSATED', 'goods: COMPENSATING → COMPENSATED', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e534-79c7-be00-042c844cd24f', 3, '2027-01-08 06:57:52.027002+00', 'order.verdict', '01a2f416-e910-7a42-9f77-fbceaff66dc8', 'COMPENSATING', 'STUCK', '', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 2, '2027-01-08 06:57:52.17317+00', 'cancel: by the customer', NULL, 'RUNNING', 'COMPENSATING', 'goods: DONE → COMPENSATING (command 2), money: RUNNING → UNKNOWN', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-e57f-7209-aec1-17ea105a018c', 3, '2027-01-08 06:57:52.293921+00', 'order.verdict', '01a2f416-ea56-725b-b6e7-85fe9cee8c5a', 'COMPENSATING', 'CANCELLED', 'goods: COMPENSATING → COMPENSATED', NULL);
INSERT INTO tidings.saga_transition VALUES ('01a2f416-ee70-7359-93c6-e55bd4138df3', 0, '2027-01-08 06:57:53.352762+00', 'crossing.booked', '01a2f416-ee70-7359-98c0-b6f40696e426', NULL, 'RUNNING', 'boarding: RUNNING', NULL);


--
-- Data for Name: saga_wait; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5b1-7f8e-bcdc-2d293c1e7354', 'inspection', 'customs', 'uninspected', '{customs.inspected}', '2027-01-08 06:57:47.11931+00', '2126-12-15 06:57:46.929883+00', true, NULL, 0, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5c0-7a25-969a-dc97b83ceba2', 'inspection', 'customs', 'expiring', '{customs.inspected}', '2027-01-08 06:57:47.121386+00', '2027-01-08 06:58:46.929883+00', true, NULL, 0, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5c0-7dc7-a9a9-9d94733fed17', 'inspection', 'customs', 'sleeping', '{customs.inspected}', '2027-01-08 06:57:47.167577+00', '2126-12-15 06:57:46.929883+00', false, '\xe6ecbe5eda8a973977c269528dd90dbe5a30c1e240dea1128a0f636b7fb7118a', 3, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5c0-7dc7-a9a9-9d94733fed17', 'opening', 'customs', NULL, '{}', '2027-01-08 06:57:47.384383+00', '2027-01-08 06:58:46.929883+00', true, NULL, 0, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 'inspection', 'customs', 'unpaid', '{customs.inspected}', '2027-01-08 06:57:47.193208+00', '2126-12-15 06:57:46.929883+00', false, '\xdbf390c2166c15042817853d45b51c555e8e64e05d042c0f8d97b1a1acc9b09b', 2, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 'opening', 'customs', NULL, '{}', '2027-01-08 06:57:47.394276+00', '2027-01-08 06:57:47.354741+00', false, NULL, 0, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-d5be-76cd-8b98-ac2fb0617bc3', 'duty', 'customs', 'unpaid', '{customs.paid}', '2027-01-08 06:57:48.008514+00', NULL, true, NULL, 0, 0);
INSERT INTO tidings.saga_wait VALUES ('01a2f416-ee70-7359-93c6-e55bd4138df3', 'boarding', 'crossing', 'crossing', '{crossing.boarded}', '2027-01-08 06:57:53.383284+00', NULL, true, NULL, 0, 0);


--
-- Data for Name: saga_wait_step; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.saga_wait_step VALUES ('customs', 1, 'duty', '{customs.paid}', '2027-01-08 06:57:46.729374+00');
INSERT INTO tidings.saga_wait_step VALUES ('customs', 1, 'inspection', '{customs.inspected}', '2027-01-08 06:57:46.729612+00');
INSERT INTO tidings.saga_wait_step VALUES ('customs', 1, 'opening', '{}', '2027-01-08 06:57:46.729631+00');
INSERT INTO tidings.saga_wait_step VALUES ('crossing', 1, 'boarding', '{crossing.boarded}', '2027-01-08 06:57:50.096881+00');


--
-- Data for Name: scheduled; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.scheduled OVERRIDING SYSTEM VALUE VALUES ('urn:tidings:depot', '01a2f417-dbb6-7c1d-a4bd-86a4d4a67ec1', '2027-01-08 06:58:54.006757+00', 1, 2, 'coded-scheduled', false, 'cargo.events', 'cargo.stowed', 'cargo.stowed', '2027-01-08 06:58:54.006757+00', 'application/octet-stream; by=codec; tidings-headers={"cloudEvents_correlationid":"01a2f417-dbb6-7c1d-a4bd-86a4d4a67ec1","cloudEvents_dataschema":"urn:tidings:schema:cargo.stowed:1.0.0","cloudEvents_id":"01a2f417-dbb6-7c1d-a4bd-86a4d4a67ec1","cloudEvents_source":"urn:tidings:depot","cloudEvents_specversion":"1.0","cloudEvents_subject":"coded-scheduled","cloudEvents_tidingsrun":"c44298fc1c14fffffffc64ec7e05","cloudEvents_time":"2027-01-08T06:58:54.006757Z","cloudEvents_type":"cargo.stowed","tidings-bytes-schema":"AP/D"}', '01a2f417-dbb6-7c1d-a4bd-86a4d4a67ec1', NULL, NULL, '\x00ffc301636f6465642d7363686564756c6564');
INSERT INTO tidings.scheduled OVERRIDING SYSTEM VALUE VALUES ('urn:tidings:depot', '01a2f417-dbcd-7e11-bad0-61308fe79ab5', '2027-01-08 06:58:54.029879+00', 2, 40, 'scheduled', false, 'parcel.events', 'parcel.moved', 'parcel.moved', '2027-01-08 06:58:54.029879+00', 'application/cloudevents+json; charset=UTF-8', '01a2f417-dbcd-7e11-bad0-61308fe79ab5', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431372d646263642d376531312d626164302d363133303866653739616235222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35383a35342e3032393837395a222c227375626a656374223a227363686564756c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431372d646263642d376531312d626164302d363133303866653739616235222c22746964696e677372756e223a2263343432393866633163313466666666666630626661333838323964222c2264617461223a7b2270617263656c223a227363686564756c6564222c2273746570223a317d7d');
INSERT INTO tidings.scheduled OVERRIDING SYSTEM VALUE VALUES ('urn:tidings:depot', 'far', '2200-01-01 00:00:00+00', 3, 20, 'far', false, 'parcel.events', 'parcel.moved', 'parcel.moved', '2200-01-01 00:00:00+00', 'application/cloudevents+json; charset=UTF-8', 'far', NULL, NULL, '\x7b227370656376657273696f6e223a22312e30222c226964223a22666172222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323230302d30312d30315430303a30303a30305a222c227375626a656374223a22666172222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a22666172222c22746964696e677372756e223a2263343432393866633163313466666666666665346563623637333033222c2264617461223a7b2270617263656c223a22666172222c2273746570223a317d7d');


--
-- Data for Name: service_binding; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'scales', 'parcel.weighed', 'parcel.events', 'parcel.weighed', '2027-01-08 06:57:46.201416+00', '{}', NULL, false, false, '2027-01-08 06:57:45.771206+00', '{["2027-01-08 06:57:45.85803+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.customs.events', 'customs.paid', 'customs.events', 'customs.paid', '2027-01-08 06:57:47.914386+00', '{}', NULL, false, false, '2027-01-08 06:57:46.66241+00', '{["2027-01-08 06:57:46.774513+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.customs', 'customs.declared', 'customs.events', 'customs.declared', '2027-01-08 06:57:47.914392+00', '{}', NULL, false, false, '2027-01-08 06:57:46.662385+00', '{["2027-01-08 06:57:46.774513+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'scales', 'parcel.counted', 'parcel.events', 'parcel.counted', '2027-01-08 06:57:46.203677+00', '{}', NULL, false, false, '2027-01-08 06:57:45.771186+00', '{["2027-01-08 06:57:45.85803+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.customs.events', 'customs.inspected', 'customs.events', 'customs.inspected', '2027-01-08 06:57:47.914397+00', '{}', NULL, false, false, '2027-01-08 06:57:46.662405+00', '{["2027-01-08 06:57:46.774513+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.crossing', 'crossing.booked', 'crossing.events', 'crossing.booked', '2027-01-08 06:57:53.971875+00', '{}', NULL, false, false, '2027-01-08 06:57:50.009151+00', '{["2027-01-08 06:57:50.139564+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'commands', 'order.reserve', 'order.commands', 'order.reserve', '2027-01-08 06:57:53.971925+00', '{}', NULL, false, false, '2027-01-08 06:57:43.614101+00', '{["2027-01-08 06:57:43.752264+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'commands', 'order.release', 'order.commands', 'order.release', '2027-01-08 06:57:53.971937+00', '{}', NULL, false, false, '2027-01-08 06:57:43.614082+00', '{["2027-01-08 06:57:43.752264+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'hold', 'cargo.stowed', 'cargo.events', 'cargo.stowed', '2027-01-08 06:57:53.971943+00', '{}', NULL, false, false, '2027-01-08 06:57:50.009111+00', '{["2027-01-08 06:57:50.139564+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.crossing.events', 'crossing.boarded', 'crossing.events', 'crossing.boarded', '2027-01-08 06:57:53.971949+00', '{}', NULL, false, false, '2027-01-08 06:57:50.009161+00', '{["2027-01-08 06:57:50.139564+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.order.1.replies', 'order.verdict', '', '', '2027-01-08 06:57:53.971954+00', '{}', NULL, false, false, '2027-01-08 06:57:43.614124+00', '{["2027-01-08 06:57:43.752264+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'moves', 'parcel.moved', 'parcel.events', 'parcel.moved', '2027-01-08 06:57:53.971959+00', '{}', NULL, false, false, '2027-01-08 06:57:43.614116+00', '{["2027-01-08 06:57:43.752264+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'to-port', '', 'ferry.events', '#', '2027-01-08 06:57:53.971976+00', '{}', NULL, false, false, '2027-01-08 06:57:50.009136+00', '{["2027-01-08 06:57:50.139564+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'hold', 'toll.paid', 'toll.events', 'toll.paid', '2027-01-08 06:57:53.971982+00', '{}', NULL, false, false, '2027-01-08 06:57:50.009131+00', '{["2027-01-08 06:57:50.139564+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'commands', 'order.charge', 'order.commands', 'order.charge', '2027-01-08 06:57:53.971987+00', '{}', NULL, false, false, '2027-01-08 06:57:43.613932+00', '{["2027-01-08 06:57:43.752264+00",)}');
INSERT INTO tidings.service_binding VALUES ('urn:tidings:depot', 'saga.order', 'order.placed', 'order.events', 'order.placed', '2027-01-08 06:57:53.971992+00', '{}', NULL, false, false, '2027-01-08 06:57:43.61412+00', '{["2027-01-08 06:57:43.752264+00",)}');


--
-- Data for Name: service_broker_note; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_broker_note VALUES ('accepted-from urn:toll', '2027-01-08T06:57:53.026598662Z hold');
INSERT INTO tidings.service_broker_note VALUES ('bridge-in hold', '2027-01-08T06:57:53.026636203Z urn:toll');
INSERT INTO tidings.service_broker_note VALUES ('bridge-out to-port', '2027-01-08T06:57:53.026630131Z sink');


--
-- Data for Name: service_declaration; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: service_dropped; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_dropped VALUES ('labels', 'parcel.labelled', 'parcel.events', 'parcel.labelled', 'no labels', '2027-01-08 06:57:54.363869+00');


--
-- Data for Name: service_instance; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/de289c3b-cf0d-64df-6989-db690395b21e', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,moves,saga.order,saga.order.1.replies}', 2, true, '2027-01-08 06:57:43.638128+00', '2027-01-08 06:57:44.972769+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/64f21deb-a438-f979-ef2a-0b4d03a14dff', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,moves,saga.order,saga.order.1.replies}', 2, true, '2027-01-08 06:57:45.222171+00', '2027-01-08 06:57:45.520455+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/721c0255-e083-2922-8aa5-c5dd08493b94', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,moves,saga.order,saga.order.1.replies,scales}', 2, true, '2027-01-08 06:57:45.780967+00', '2027-01-08 06:57:46.344329+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/1eb25593-866b-9cfb-977f-11a6640d0a4f', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,moves,saga.customs,saga.customs.1.replies,saga.customs.events,saga.order,saga.order.1.replies}', 2, true, '2027-01-08 06:57:46.671178+00', '2027-01-08 06:57:48.342174+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/7bef294b-3344-f146-1c47-e47396a1efc4', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,labels,moves,saga.order,saga.order.1.replies}', 2, true, '2027-01-08 06:57:48.581715+00', '2027-01-08 06:57:49.082075+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/16db168c-86bf-31ca-d4e5-8f11b6bb22af', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,moves,saga.order,saga.order.1.replies}', 2, true, '2027-01-08 06:57:49.245924+00', '2027-01-08 06:57:49.81015+00');
INSERT INTO tidings.service_instance VALUES ('urn:tidings:depot/20407/16914e65-1479-3873-08da-8abc5d8d87e8', 'urn:tidings:depot', 'depot', '0.1.0-SNAPSHOT', NULL, '{commands,hold,moves,saga.crossing,saga.crossing.1.replies,saga.crossing.events,saga.order,saga.order.1.replies,to-port}', 2, true, '2027-01-08 06:57:50.018754+00', '2027-01-08 06:57:54.057496+00');


--
-- Data for Name: service_link; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: service_publication; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'parcel.weighed', 'event', 'parcel.events', 'parcel.weighed', true, '2027-01-08 06:57:53.972298+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'wallet.charged', 'event', 'wallet.events', 'wallet.charged', false, '2027-01-08 06:57:45.276698+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'parcel.counted', 'event', 'parcel.events', 'parcel.counted', false, '2027-01-08 06:57:46.204001+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'customs.declared', 'event', 'customs.events', 'customs.declared', true, '2027-01-08 06:57:47.914646+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'customs.inspected', 'event', 'customs.events', 'customs.inspected', true, '2027-01-08 06:57:47.914677+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'customs.paid', 'event', 'customs.events', 'customs.paid', true, '2027-01-08 06:57:47.914682+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'parcel.labelled', 'event', 'parcel.events', 'parcel.labelled', true, '2027-01-08 06:57:49.010661+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'buoy.moved', 'event', 'buoy.events', 'buoy.moved', true, '2027-01-08 06:57:53.972226+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'cargo.stowed', 'event', 'cargo.events', 'cargo.stowed', true, '2027-01-08 06:57:53.972258+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'crossing.booked', 'event', 'crossing.events', 'crossing.booked', true, '2027-01-08 06:57:53.972263+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'ferry.sailed', 'event', 'ferry.events', 'ferry.sailed', true, '2027-01-08 06:57:53.972267+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'order.charge', 'command', 'order.commands', 'order.charge', true, '2027-01-08 06:57:53.972271+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'order.placed', 'event', 'order.events', 'order.placed', true, '2027-01-08 06:57:53.972275+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'order.release', 'command', 'order.commands', 'order.release', true, '2027-01-08 06:57:53.972279+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'order.reserve', 'command', 'order.commands', 'order.reserve', true, '2027-01-08 06:57:53.972283+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'order.verdict', 'reply', '', '', true, '2027-01-08 06:57:53.972287+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'parcel.audited', 'event', 'parcel.events', 'parcel.audited', true, '2027-01-08 06:57:53.972291+00');
INSERT INTO tidings.service_publication VALUES ('urn:tidings:depot', 'parcel.moved', 'event', 'parcel.events', 'parcel.moved', true, '2027-01-08 06:57:53.972294+00');


--
-- Data for Name: service_queue; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'commands', NULL, true, '2027-01-08 06:57:53.971304+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'hold', NULL, true, '2027-01-08 06:57:53.971378+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'moves', NULL, true, '2027-01-08 06:57:53.971385+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.crossing', 'crossing', true, '2027-01-08 06:57:53.971389+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.crossing.1.replies', 'crossing', true, '2027-01-08 06:57:53.971394+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.crossing.events', 'crossing', true, '2027-01-08 06:57:53.971397+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.order', 'order', true, '2027-01-08 06:57:53.971401+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.order.1.replies', 'order', true, '2027-01-08 06:57:53.971404+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'to-port', NULL, true, '2027-01-08 06:57:53.971408+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'scales', NULL, true, '2027-01-08 06:57:46.200947+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.customs', 'customs', true, '2027-01-08 06:57:47.913795+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.customs.1.replies', 'customs', true, '2027-01-08 06:57:47.9138+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'saga.customs.events', 'customs', true, '2027-01-08 06:57:47.913804+00');
INSERT INTO tidings.service_queue VALUES ('urn:tidings:depot', 'labels', NULL, true, '2027-01-08 06:57:49.009822+00');


--
-- Data for Name: service_revision; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_revision VALUES (true, 8, 'rabbitmq', '2027-01-08 06:57:43.609652+00');


--
-- Data for Name: service_saga_step; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_saga_step VALUES ('customs', 1, 0, 'inspection', 0, NULL, NULL, false, '2027-01-08 06:57:47.915478+00');
INSERT INTO tidings.service_saga_step VALUES ('customs', 1, 1, 'opening', 1, NULL, NULL, false, '2027-01-08 06:57:47.915483+00');
INSERT INTO tidings.service_saga_step VALUES ('customs', 1, 2, 'duty', 2, NULL, NULL, false, '2027-01-08 06:57:47.915487+00');
INSERT INTO tidings.service_saga_step VALUES ('order', 1, 0, 'goods', 0, 'order.reserve', 'order.release', false, '2027-01-08 06:57:53.972924+00');
INSERT INTO tidings.service_saga_step VALUES ('order', 1, 1, 'money', 1, 'order.charge', NULL, false, '2027-01-08 06:57:53.972954+00');
INSERT INTO tidings.service_saga_step VALUES ('crossing', 1, 0, 'boarding', 0, NULL, NULL, false, '2027-01-08 06:57:53.97296+00');


--
-- Data for Name: service_topology; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: service_trend; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'scales', 0, 2, 2, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.crossing', 1, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'scales', 0, 2, 2, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'hold', 0, 4, 2, 1114, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'hold', 0, 4, 2, 1114, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'scales', 0, 2, 2, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.customs.events', 6, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.customs.1.replies', 3, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.customs', 4, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'commands', 15, 5, 3, 2583, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.customs.events', 6, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.customs.1.replies', 3, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.customs', 4, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.customs.events', 6, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', '', 55, 17, 11, 3745, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.customs', 4, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'commands', 15, 5, 3, 2583, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.customs.1.replies', 3, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'labels', 0, 1, 1, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'labels', 0, 1, 1, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'labels', 0, 1, 1, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.crossing', 1, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.order', 8, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.order', 8, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.order.1.replies', 15, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'moves', 3, 3, 2, 3745, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'moves', 3, 3, 2, 3745, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'commands', 15, 5, 3, 2583, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.order.1.replies', 15, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.order', 8, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', '', 55, 17, 11, 3745, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', '', 55, 17, 11, 3745, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.order.1.replies', 15, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'moves', 3, 3, 2, 3745, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.crossing.events', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'saga.crossing.1.replies', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.crossing.1.replies', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.crossing.1.replies', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.crossing.events', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'saga.crossing.events', 0, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (180, '2027-01-08 06:00:00+00', 'to-port', 0, 2, 1, 1111, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'saga.crossing', 1, 0, 0, 0, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'to-port', 0, 2, 1, 1111, false);
INSERT INTO tidings.service_trend VALUES (30, '2027-01-08 06:30:00+00', 'hold', 0, 4, 2, 1114, false);
INSERT INTO tidings.service_trend VALUES (1, '2027-01-08 06:57:00+00', 'to-port', 0, 2, 1, 1111, false);


--
-- Data for Name: subscription_pause; Type: TABLE DATA; Schema: tidings; Owner: -
--



--
-- Data for Name: tidings_schema_history; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.tidings_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"tidings"', NULL, 'tidings', '2027-01-08 06:57:41.546892', 0, true);
INSERT INTO tidings.tidings_schema_history VALUES (1, '1', 'outbox', 'SQL', 'V1__outbox.sql', 663793640, 'tidings', '2027-01-08 06:57:41.638077', 61, true);
INSERT INTO tidings.tidings_schema_history VALUES (2, '2', 'inbox', 'SQL', 'V2__inbox.sql', -1910453092, 'tidings', '2027-01-08 06:57:41.763857', 41, true);
INSERT INTO tidings.tidings_schema_history VALUES (3, '3', 'scheduled', 'SQL', 'V3__scheduled.sql', -321221612, 'tidings', '2027-01-08 06:57:41.830167', 15, true);
INSERT INTO tidings.tidings_schema_history VALUES (4, '4', 'unhandled', 'SQL', 'V4__unhandled.sql', -2045700932, 'tidings', '2027-01-08 06:57:41.863468', 43, true);
INSERT INTO tidings.tidings_schema_history VALUES (5, '5', 'saga', 'SQL', 'V5__saga.sql', -143565475, 'tidings', '2027-01-08 06:57:41.927795', 37, true);
INSERT INTO tidings.tidings_schema_history VALUES (6, '6', 'attention', 'SQL', 'V6__attention.sql', 458153900, 'tidings', '2027-01-08 06:57:41.989202', 10, true);
INSERT INTO tidings.tidings_schema_history VALUES (7, '7', 'pause', 'SQL', 'V7__pause.sql', 838794224, 'tidings', '2027-01-08 06:57:42.016361', 8, true);
INSERT INTO tidings.tidings_schema_history VALUES (8, '8', 'history', 'SQL', 'V8__history.sql', -2087523411, 'tidings', '2027-01-08 06:57:42.038597', 54, true);
INSERT INTO tidings.tidings_schema_history VALUES (9, '9', 'planner', 'SQL', 'V9__planner.sql', 1371469472, 'tidings', '2027-01-08 06:57:42.104164', 10, true);
INSERT INTO tidings.tidings_schema_history VALUES (10, '10', 'announcement', 'SQL', 'V10__announcement.sql', 1553127638, 'tidings', '2027-01-08 06:57:42.122526', 6, true);
INSERT INTO tidings.tidings_schema_history VALUES (11, '11', 'event', 'SQL', 'V11__event.sql', -331149348, 'tidings', '2027-01-08 06:57:42.135405', 22, true);
INSERT INTO tidings.tidings_schema_history VALUES (12, '12', 'projection', 'SQL', 'V12__projection.sql', 1498681442, 'tidings', '2027-01-08 06:57:42.179666', 28, true);
INSERT INTO tidings.tidings_schema_history VALUES (13, '13', 'event tag', 'SQL', 'V13__event_tag.sql', 1378485782, 'tidings', '2027-01-08 06:57:42.221104', 11, true);
INSERT INTO tidings.tidings_schema_history VALUES (14, '14', 'personal data', 'SQL', 'V14__personal_data.sql', -943268281, 'tidings', '2027-01-08 06:57:42.245273', 10, true);
INSERT INTO tidings.tidings_schema_history VALUES (15, '15', 'inbox identity', 'SQL', 'V15__inbox_identity.sql', 1808166659, 'tidings', '2027-01-08 06:57:42.263868', 2, true);
INSERT INTO tidings.tidings_schema_history VALUES (16, '16', 'another server', 'SQL', 'V16__another_server.sql', 256502615, 'tidings', '2027-01-08 06:57:42.271279', 5, true);
INSERT INTO tidings.tidings_schema_history VALUES (17, '17', 'bounded work', 'SQL', 'V17__bounded_work.sql', -648112192, 'tidings', '2027-01-08 06:57:42.284669', 3, true);
INSERT INTO tidings.tidings_schema_history VALUES (18, '18', 'recurrence', 'SQL', 'V18__recurrence.sql', 156101530, 'tidings', '2027-01-08 06:57:42.299011', 8, true);
INSERT INTO tidings.tidings_schema_history VALUES (19, '19', 'operations', 'SQL', 'V19__operations.sql', -966391238, 'tidings', '2027-01-08 06:57:42.31339', 76, true);
INSERT INTO tidings.tidings_schema_history VALUES (20, '20', 'less work', 'SQL', 'V20__less_work.sql', -1099566576, 'tidings', '2027-01-08 06:57:42.409961', 23, true);
INSERT INTO tidings.tidings_schema_history VALUES (21, '21', 'short statements', 'SQL', 'V21__short_statements.sql', -770659204, 'tidings', '2027-01-08 06:57:42.453887', 10, true);
INSERT INTO tidings.tidings_schema_history VALUES (22, '22', 'saga wait', 'SQL', 'V22__saga_wait.sql', -1737166757, 'tidings', '2027-01-08 06:57:42.483397', 37, true);
INSERT INTO tidings.tidings_schema_history VALUES (23, '23', 'trends', 'SQL', 'V23__trends.sql', 293128901, 'tidings', '2027-01-08 06:57:42.557903', 32, true);
INSERT INTO tidings.tidings_schema_history VALUES (24, '24', 'active relay', 'SQL', 'V24__active_relay.sql', 1167447944, 'tidings', '2027-01-08 06:57:42.605872', 6, true);
INSERT INTO tidings.tidings_schema_history VALUES (25, '25', 'changes', 'SQL', 'V25__changes.sql', 812166438, 'tidings', '2027-01-08 06:57:42.616724', 26, true);
INSERT INTO tidings.tidings_schema_history VALUES (26, '26', 'broker notes', 'SQL', 'V26__broker_notes.sql', 1547657880, 'tidings', '2027-01-08 06:57:42.657947', 10, true);
INSERT INTO tidings.tidings_schema_history VALUES (27, '27', 'reservations', 'SQL', 'V27__reservations.sql', -1364756417, 'tidings', '2027-01-08 06:57:42.672349', 3, true);
INSERT INTO tidings.tidings_schema_history VALUES (28, '28', 'rows below floors', 'SQL', 'V28__rows_below_floors.sql', -1878916699, 'tidings', '2027-01-08 06:57:42.681078', 1, true);
INSERT INTO tidings.tidings_schema_history VALUES (29, '29', 'archive', 'SQL', 'V29__archive.sql', -1243503800, 'tidings', '2027-01-08 06:57:42.686479', 37, true);
INSERT INTO tidings.tidings_schema_history VALUES (30, '30', 'routes', 'SQL', 'V30__routes.sql', -1296268417, 'tidings', '2027-01-08 06:57:42.731662', 19, true);
INSERT INTO tidings.tidings_schema_history VALUES (31, '31', 'audit evidence', 'SQL', 'V31__audit_evidence.sql', 1368852601, 'tidings', '2027-01-08 06:57:42.758676', 21, true);
INSERT INTO tidings.tidings_schema_history VALUES (32, '32', 'work due', 'SQL', 'V32__work_due.sql', -314588851, 'tidings', '2027-01-08 06:57:42.785789', 9, true);


--
-- Data for Name: unhandled; Type: TABLE DATA; Schema: tidings; Owner: -
--

INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (2, 'scales', 'DEAD', 'urn:tidings:depot', '01a2f416-d261-7dbb-925a-4344b6c27182', '2027-01-08 06:57:46.081858+00', 'parcel.weighed', 'light', '01a2f416-d261-7dbb-925a-4344b6c27182', false, false, NULL, 1107008180391636, 1, 1, 0, NULL, '2027-01-08 06:57:46.175212+00', '2027-01-08 06:57:46.166558+00', '2027-01-08 06:57:46.166558+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', 'java.lang.IllegalStateException: not now
	at dev.tidings.e2e.stored.Scales.lambda$in$2(Scales.java:45)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'parcel.events', 'parcel.weighed', '{"type": "parcel.weighed", "appId": "urn:tidings:depot", "headers": {"x-tenant": "acme", "cloudEvents_id": "01a2f416-d261-7dbb-925a-4344b6c27182", "cloudEvents_time": "2027-01-08T06:57:46.081858Z", "cloudEvents_type": "parcel.weighed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_tenant": "acme", "cloudEvents_subject": "light", "cloudEvents_dataschema": "urn:tidings:schema:parcel.weighed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-d261-7dbb-925a-4344b6c27182"}, "messageId": "01a2f416-d261-7dbb-925a-4344b6c27182", "timestamp": {"$time": "2027-01-08T06:57:46.081858Z"}, "contentType": "application/json", "correlationId": "01a2f416-d261-7dbb-925a-4344b6c27182"}', '\x7b2270617263656c223a226c69676874227d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (1, 'scales', 'DEAD', 'urn:tidings:depot', '01a2f416-d1fb-7d03-9968-d95bfbaeb6d1', '2027-01-08 06:57:45.979813+00', 'parcel.weighed', 'heavy', '01a2f416-d1fb-7d03-9968-d95bfbaeb6d1', false, false, NULL, 3759247747111350, 1, 1, 0, NULL, '2027-01-08 06:57:46.175199+00', '2027-01-08 06:57:46.168565+00', '2027-01-08 06:57:46.168565+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', 'java.lang.IllegalStateException: not now
	at dev.tidings.e2e.stored.Scales.lambda$in$2(Scales.java:45)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'parcel.events', 'parcel.weighed', '{"type": "parcel.weighed", "appId": "urn:tidings:depot", "headers": {"x-tenant": "acme", "cloudEvents_id": "01a2f416-d1fb-7d03-9968-d95bfbaeb6d1", "cloudEvents_time": "2027-01-08T06:57:45.979813Z", "cloudEvents_type": "parcel.weighed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_tenant": "acme", "cloudEvents_subject": "heavy", "cloudEvents_dataschema": "urn:tidings:schema:parcel.weighed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-d1fb-7d03-9968-d95bfbaeb6d1"}, "messageId": "01a2f416-d1fb-7d03-9968-d95bfbaeb6d1", "timestamp": {"$time": "2027-01-08T06:57:45.979813Z"}, "contentType": "application/json", "correlationId": "01a2f416-d1fb-7d03-9968-d95bfbaeb6d1"}', '\x7b2270617263656c223a226865617679227d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (3, 'labels', 'DEAD', 'urn:tidings:depot', '01a2f416-dcfa-732c-b5e9-18d23deff7e8', '2027-01-08 06:57:48.794198+00', 'parcel.labelled', 'dropped', '01a2f416-dcfa-732c-b5e9-18d23deff7e8', false, false, NULL, 4087964045622243, 1, 1, 0, NULL, '2027-01-08 06:57:48.875702+00', '2027-01-08 06:57:48.867379+00', '2027-01-08 06:57:48.867379+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalStateException', 'java.lang.IllegalStateException: never
	at dev.tidings.e2e.stored.DumpWriter.lambda$writeLeftover$0(DumpWriter.java:130)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:200)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'parcel.events', 'parcel.labelled', '{"type": "parcel.labelled", "appId": "urn:tidings:depot", "messageId": "01a2f416-dcfa-732c-b5e9-18d23deff7e8", "timestamp": {"$time": "2027-01-08T06:57:48.794198Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-dcfa-732c-b5e9-18d23deff7e8"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d646366612d373332632d623565392d313864323364656666376538222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6c6162656c6c6564222c2274696d65223a22323032372d30312d30385430363a35373a34382e3739343139385a222c227375626a656374223a2264726f70706564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6c6162656c6c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d646366612d373332632d623565392d313864323364656666376538222c2264617461223a7b2270617263656c223a2264726f70706564227d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (5, 'moves', 'RETRY', 'urn:tidings:depot', '01a2f416-e2e8-7e57-a391-55199221bb84', '2027-01-08 06:57:50.312896+00', 'parcel.moved', 'retry', '01a2f416-e2e8-7e57-a391-55199221bb84', true, false, '2027-01-08 06:58:50.482014+00', 3304250386314614, 1, 1, 0, NULL, '2027-01-08 06:57:50.482067+00', '2027-01-08 06:57:50.44629+00', '2027-01-08 06:57:50.44629+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', NULL, 'parcel.events', 'parcel.moved', '{"type": "parcel.moved", "appId": "urn:tidings:depot", "messageId": "01a2f416-e2e8-7e57-a391-55199221bb84", "timestamp": {"$time": "2027-01-08T06:57:50.312896Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e2e8-7e57-a391-55199221bb84"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265382d376535372d613339312d353531393932323162623834222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331323839365a222c227375626a656374223a227265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265382d376535372d613339312d353531393932323162623834222c2264617461223a7b2270617263656c223a227265747279222c2273746570223a317d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (6, 'moves', 'DEAD', 'urn:tidings:depot', '01a2f416-e2e9-7288-94c8-2856e53c5c44', '2027-01-08 06:57:50.313158+00', 'parcel.moved', 'dead', '01a2f416-e2e9-7288-94c8-2856e53c5c44', true, false, NULL, 843813038071667, 1, 1, 0, NULL, '2027-01-08 06:57:50.483724+00', '2027-01-08 06:57:50.456876+00', '2027-01-08 06:57:50.456876+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Depot.apply(Depot.java:145)
	at dev.tidings.e2e.stored.Depot.lambda$on$0(Depot.java:76)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'parcel.events', 'parcel.moved', '{"type": "parcel.moved", "appId": "urn:tidings:depot", "messageId": "01a2f416-e2e9-7288-94c8-2856e53c5c44", "timestamp": {"$time": "2027-01-08T06:57:50.313158Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e2e9-7288-94c8-2856e53c5c44"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373238382d393463382d323835366535336335633434222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333135385a222c227375626a656374223a2264656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373238382d393463382d323835366535336335633434222c2264617461223a7b2270617263656c223a2264656164222c2273746570223a317d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (7, 'moves', 'BEHIND', 'urn:tidings:depot', '01a2f416-e2e9-72fa-b0fc-87a299637e3b', '2027-01-08 06:57:50.313186+00', 'parcel.moved', 'dead', '01a2f416-e2e9-72fa-b0fc-87a299637e3b', true, false, NULL, 195377729548423, 0, 0, 0, NULL, '2027-01-08 06:57:50.544589+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'parcel.events', 'parcel.moved', '{"type": "parcel.moved", "appId": "urn:tidings:depot", "messageId": "01a2f416-e2e9-72fa-b0fc-87a299637e3b", "timestamp": {"$time": "2027-01-08T06:57:50.313186Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e2e9-72fa-b0fc-87a299637e3b"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373266612d623066632d383761323939363337653362222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333138365a222c227375626a656374223a2264656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373266612d623066632d383761323939363337653362222c2264617461223a7b2270617263656c223a2264656164222c2273746570223a327d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (8, 'moves', 'BEHIND', 'urn:tidings:depot', '01a2f416-e2e8-7f48-83f2-ef9cef3d4b13', '2027-01-08 06:57:50.312955+00', 'parcel.moved', 'retry', '01a2f416-e2e8-7f48-83f2-ef9cef3d4b13', true, false, NULL, 1283627638988734, 0, 0, 0, NULL, '2027-01-08 06:57:50.560591+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'parcel.events', 'parcel.moved', '{"type": "parcel.moved", "appId": "urn:tidings:depot", "messageId": "01a2f416-e2e8-7f48-83f2-ef9cef3d4b13", "timestamp": {"$time": "2027-01-08T06:57:50.312955Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e2e8-7f48-83f2-ef9cef3d4b13"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265382d376634382d383366322d656639636566336434623133222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331323935355a222c227375626a656374223a227265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265382d376634382d383366322d656639636566336434623133222c2264617461223a7b2270617263656c223a227265747279222c2273746570223a327d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (9, 'commands', 'RETRY', 'urn:tidings:depot', '01a2f416-e54b-79aa-9565-99b158576ace.money.1', '2027-01-08 06:57:51.474312+00', 'order.charge', 'running', '01a2f416-e54b-79aa-8c5c-0ccdc286cf9c', false, false, '2027-01-08 06:58:51.727936+00', 1739361639961194, 1, 1, 0, NULL, '2027-01-08 06:57:51.728037+00', '2027-01-08 06:57:51.714158+00', '2027-01-08 06:57:51.714158+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', NULL, 'order.commands', 'order.charge', '{"type": "order.charge", "appId": "urn:tidings:depot", "messageId": "01a2f416-e54b-79aa-9565-99b158576ace.money.1", "timestamp": {"$time": "2027-01-08T06:57:51.474312Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e54b-79aa-8c5c-0ccdc286cf9c"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653534622d373961612d393536352d3939623135383537366163652e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3437343331325a222c227375626a656374223a2272756e6e696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653534622d373961612d386335632d306363646332383663663963222c22636175736174696f6e6964223a2230316132663431362d653663612d373031312d623464652d393136616535343232646131222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653534622d373961612d393536352d393962313538353736616365222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2235373835333262383333323466666666666630313365303234666363222c2264617461223a7b226f72646572223a2272756e6e696e67227d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (19, 'hold', 'BEHIND', 'urn:toll#cargo.stowed', 'accepted-dead-2', '2027-01-08 06:57:52.969712+00', 'cargo.stowed', 'accepted-dead', 'accepted-dead-2', true, false, NULL, 1001023725902340, 0, 0, 0, NULL, '2027-01-08 06:57:53.18275+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '', 'hold', '{"type": "cargo.stowed", "appId": "urn:toll#cargo.stowed", "headers": {"cloudEvents_id": "accepted-dead-2", "cloudEvents_time": "2027-01-08T06:57:52.969712023Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:toll#cargo.stowed", "cloudEvents_subject": "accepted-dead", "tidings-bytes-schema": "AP/D", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "accepted-dead-2"}, "messageId": "accepted-dead-2", "timestamp": {"$time": "2027-01-08T06:57:52.969712023Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "accepted-dead-2"}', '\x00ffc30261636365707465642d64656164', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (13, 'commands', 'RETRY', 'urn:tidings:depot', '01a2f416-e51c-74ea-97b8-f78452532d60.goods.2', '2027-01-08 06:57:51.810684+00', 'order.release', 'compensating', '01a2f416-e51c-74ea-b0ba-a19e02c87bc4', false, false, '2027-01-08 06:58:51.915331+00', 2242605258037454, 1, 1, 0, NULL, '2027-01-08 06:57:51.915401+00', '2027-01-08 06:57:51.905153+00', '2027-01-08 06:57:51.905153+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', NULL, 'order.commands', 'order.release', '{"type": "order.release", "appId": "urn:tidings:depot", "messageId": "01a2f416-e51c-74ea-97b8-f78452532d60.goods.2", "timestamp": {"$time": "2027-01-08T06:57:51.810684Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e51c-74ea-b0ba-a19e02c87bc4"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653531632d373465612d393762382d6637383435323533326436302e676f6f64732e32222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e72656c65617365222c2274696d65223a22323032372d30312d30385430363a35373a35312e3831303638345a222c227375626a656374223a22636f6d70656e736174696e67222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e72656c656173653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653531632d373465612d623062612d613139653032633837626334222c22636175736174696f6e6964223a2230316132663431362d653833662d373632312d393931322d323366636330376364626538222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2232222c22736167616964223a2230316132663431362d653531632d373465612d393762382d663738343532353332643630222c227361676172657065617473223a2274727565222c227361676173746570223a22676f6f6473222c2273616761756e646f6573223a2274727565222c22746964696e677372756e223a2235646539626637313630663066666666666636323938356235326631222c2264617461223a7b226f72646572223a22636f6d70656e736174696e67227d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (10, 'commands', 'DISCARDED', 'urn:tidings:depot', '01a2f416-e56e-74ad-ac12-2e2683397fdc.money.1', '2027-01-08 06:57:51.47247+00', 'order.charge', 'overdue', '01a2f416-e56e-74ad-be7c-30a45ed9205e', false, false, NULL, 4418125666609103, 1, 1, 0, NULL, '2027-01-08 06:57:51.733605+00', '2027-01-08 06:57:51.724775+00', '2027-01-08 06:57:51.724775+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Depot.apply(Depot.java:145)
	at dev.tidings.e2e.stored.Depot.lambda$participant$1(Depot.java:97)
	at dev.tidings.internal.handler.AnswerCommand.handle(AnswerCommand.java:105)
	at dev.tidings.internal.handler.AnswerCommand.act(AnswerCommand.java:89)
	at dev.tidings.internal.handler.AnswerCommand.on(AnswerCommand.java:58)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'order.commands', 'order.charge', '{"type": "order.charge", "appId": "urn:tidings:depot", "messageId": "01a2f416-e56e-74ad-ac12-2e2683397fdc.money.1", "timestamp": {"$time": "2027-01-08T06:57:51.472470Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e56e-74ad-be7c-30a45ed9205e"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653536652d373461642d616331322d3265323638333339376664632e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3437323437305a222c227375626a656374223a226f766572647565222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653536652d373461642d626537632d333061343565643932303565222c22636175736174696f6e6964223a2230316132663431362d653663322d373633322d613065612d616261313631613332643162222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653536652d373461642d616331322d326532363833333937666463222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2230353733373039396565613666666666666639336534356439623233222c2264617461223a7b226f72646572223a226f766572647565227d7d', NULL, '2027-01-08 06:57:51.966582+00', 'only the timeout continues the saga');
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (11, 'commands', 'DISCARDED', 'urn:tidings:depot', '01a2f416-e595-7c88-b81a-d8763b52d8d9.money.1', '2027-01-08 06:57:51.483315+00', 'order.charge', 'unwanted', '01a2f416-e595-7c88-87df-8092f71e3409', false, false, NULL, 3085584227227626, 1, 1, 0, NULL, '2027-01-08 06:57:51.742821+00', '2027-01-08 06:57:51.73965+00', '2027-01-08 06:57:51.73965+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Depot.apply(Depot.java:145)
	at dev.tidings.e2e.stored.Depot.lambda$participant$1(Depot.java:97)
	at dev.tidings.internal.handler.AnswerCommand.handle(AnswerCommand.java:105)
	at dev.tidings.internal.handler.AnswerCommand.act(AnswerCommand.java:89)
	at dev.tidings.internal.handler.AnswerCommand.on(AnswerCommand.java:58)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'order.commands', 'order.charge', '{"type": "order.charge", "appId": "urn:tidings:depot", "messageId": "01a2f416-e595-7c88-b81a-d8763b52d8d9.money.1", "timestamp": {"$time": "2027-01-08T06:57:51.483315Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e595-7c88-87df-8092f71e3409"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653539352d376338382d623831612d6438373633623532643864392e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3438333331355a222c227375626a656374223a22756e77616e746564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653539352d376338382d383764662d383039326637316533343039222c22636175736174696f6e6964223a2230316132663431362d653665612d373362332d626539642d633132313831373430353332222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653539352d376338382d623831612d643837363362353264386439222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2262313434643337343033393466666666666665666662313236613930222c2264617461223a7b226f72646572223a22756e77616e746564227d7d', NULL, '2027-01-08 06:57:51.966865+00', 'only the timeout continues the saga');
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (12, 'commands', 'DISCARDED', 'urn:tidings:depot', '01a2f416-e57f-7209-aec1-17ea105a018c.money.1', '2027-01-08 06:57:51.536942+00', 'order.charge', 'cancelled', '01a2f416-e57f-7209-af32-41b356818e33', false, false, NULL, 69556726865868, 1, 1, 0, NULL, '2027-01-08 06:57:51.74453+00', '2027-01-08 06:57:51.737519+00', '2027-01-08 06:57:51.737519+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Depot.apply(Depot.java:145)
	at dev.tidings.e2e.stored.Depot.lambda$participant$1(Depot.java:97)
	at dev.tidings.internal.handler.AnswerCommand.handle(AnswerCommand.java:105)
	at dev.tidings.internal.handler.AnswerCommand.act(AnswerCommand.java:89)
	at dev.tidings.internal.handler.AnswerCommand.on(AnswerCommand.java:58)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'order.commands', 'order.charge', '{"type": "order.charge", "appId": "urn:tidings:depot", "messageId": "01a2f416-e57f-7209-aec1-17ea105a018c.money.1", "timestamp": {"$time": "2027-01-08T06:57:51.536942Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e57f-7209-af32-41b356818e33"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653537662d373230392d616563312d3137656131303561303138632e6d6f6e65792e31222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a226f726465722e636861726765222c2274696d65223a22323032372d30312d30385430363a35373a35312e3533363934325a222c227375626a656374223a2263616e63656c6c6564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a6f726465722e6368617267653a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653537662d373230392d616633322d343162333536383138653333222c22636175736174696f6e6964223a2230316132663431362d653666302d376535372d393336312d346262366364333534356631222c2272657475726e61646472657373223a22736167612e6f726465722e312e7265706c696573222c2273616761617474656d7074223a2231222c22736167616964223a2230316132663431362d653537662d373230392d616563312d313765613130356130313863222c227361676172657065617473223a2274727565222c227361676173746570223a226d6f6e6579222c22746964696e677372756e223a2232373465623361323535356466666666666662393764313661666130222c2264617461223a7b226f72646572223a2263616e63656c6c6564227d7d', NULL, '2027-01-08 06:57:51.966884+00', 'only the timeout continues the saga');
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (4, 'moves', 'DISCARDED', 'urn:tidings:depot', '01a2f416-e2e9-759a-821a-ba875b9857aa', '2027-01-08 06:57:50.31335+00', 'parcel.moved', 'discarded', '01a2f416-e2e9-759a-821a-ba875b9857aa', true, false, NULL, 733798852027227, 1, 1, 0, NULL, '2027-01-08 06:57:50.480645+00', '2027-01-08 06:57:50.446964+00', '2027-01-08 06:57:50.446964+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Depot.apply(Depot.java:145)
	at dev.tidings.e2e.stored.Depot.lambda$on$0(Depot.java:76)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'parcel.events', 'parcel.moved', '{"type": "parcel.moved", "appId": "urn:tidings:depot", "messageId": "01a2f416-e2e9-759a-821a-ba875b9857aa", "timestamp": {"$time": "2027-01-08T06:57:50.313350Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-e2e9-759a-821a-ba875b9857aa"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d653265392d373539612d383231612d626138373562393835376161222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2270617263656c2e6d6f766564222c2274696d65223a22323032372d30312d30385430363a35373a35302e3331333335305a222c227375626a656374223a22646973636172646564222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a70617263656c2e6d6f7665643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d653265392d373539612d383231612d626138373562393835376161222c2264617461223a7b2270617263656c223a22646973636172646564222c2273746570223a317d7d', NULL, '2027-01-08 06:57:51.997613+00', 'not needed');
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (14, 'hold', 'DEAD', 'urn:tidings:depot', '01a2f416-ed27-7f03-a5cf-eebe1c36efbf', '2027-01-08 06:57:52.935938+00', 'cargo.stowed', 'coded-dead', '01a2f416-ed27-7f03-a5cf-eebe1c36efbf', true, false, NULL, 1386036680945409, 1, 1, 0, NULL, '2027-01-08 06:57:53.01729+00', '2027-01-08 06:57:53.006542+00', '2027-01-08 06:57:53.006542+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Ferry.apply(Ferry.java:171)
	at dev.tidings.e2e.stored.Ferry.lambda$in$0(Ferry.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'cargo.events', 'cargo.stowed', '{"type": "cargo.stowed", "appId": "urn:tidings:depot", "headers": {"cloudEvents_id": "01a2f416-ed27-7f03-a5cf-eebe1c36efbf", "cloudEvents_time": "2027-01-08T06:57:52.935938Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_subject": "coded-dead", "tidings-bytes-schema": "AP/D", "cloudEvents_dataschema": "urn:tidings:schema:cargo.stowed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-ed27-7f03-a5cf-eebe1c36efbf"}, "messageId": "01a2f416-ed27-7f03-a5cf-eebe1c36efbf", "timestamp": {"$time": "2027-01-08T06:57:52.935938Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "01a2f416-ed27-7f03-a5cf-eebe1c36efbf"}', '\x00ffc301636f6465642d64656164', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (15, 'to-port', 'DEAD', 'urn:tidings:depot', '01a2f416-ed2d-74a4-97b8-4ce85122b88c', '2027-01-08 06:57:52.94129+00', 'ferry.sailed', 'forwarded-dead', '01a2f416-ed2d-74a4-97b8-4ce85122b88c', true, false, NULL, 2301850593273464, 1, 1, 0, NULL, '2027-01-08 06:57:53.044663+00', '2027-01-08 06:57:53.033905+00', '2027-01-08 06:57:53.033905+00', 'sink-refused', NULL, 'never', 'dev.tidings.EventRefusedException', 'dev.tidings.EventRefusedException: never
	at dev.tidings.e2e.stored.Ferry.send(Ferry.java:180)
	at dev.tidings.internal.bridge.TimedSend.send(TimedSend.java:58)
	at dev.tidings.internal.bridge.TimedSend.failureOf(TimedSend.java:48)
	at dev.tidings.internal.bridge.Forwarder.lambda$handlerOf$0(Forwarder.java:64)
	at dev.tidings.internal.handler.Handling.lambda$boundTo$1(Handling.java:130)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:194)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', 'ferry.events', 'ferry.sailed', '{"type": "ferry.sailed", "appId": "urn:tidings:depot", "messageId": "01a2f416-ed2d-74a4-97b8-4ce85122b88c", "timestamp": {"$time": "2027-01-08T06:57:52.941290Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-ed2d-74a4-97b8-4ce85122b88c"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656432642d373461342d393762382d346365383531323262383863222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35322e3934313239305a222c227375626a656374223a22666f727761726465642d64656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656432642d373461342d393762382d346365383531323262383863222c2264617461223a7b226665727279223a22666f727761726465642d64656164222c2273746570223a317d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (16, 'hold', 'DEAD', 'urn:toll#toll.paid', 'accepted-dead-1', '2027-01-08 06:57:52.969712+00', 'toll.paid', 'accepted-dead', 'accepted-dead-1', true, false, NULL, 3527065529312687, 1, 1, 0, NULL, '2027-01-08 06:57:53.084748+00', '2027-01-08 06:57:53.077561+00', '2027-01-08 06:57:53.077561+00', 'handler-failed', NULL, 'never', 'java.lang.IllegalArgumentException', 'java.lang.IllegalArgumentException: never
	at dev.tidings.e2e.stored.Ferry.apply(Ferry.java:171)
	at dev.tidings.e2e.stored.Ferry.lambda$in$1(Ferry.java:104)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$handle$0(HandlerRunner.java:156)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$transact$0(HandlerRunner.java:220)
	at dev.tidings.internal.transaction.OpenTransaction.run(OpenTransaction.java:35)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.lambda$run$0(UnitOfWork.java:203)
	at dev.tidings.internal.personal.UsedKeys.in(UsedKeys.java:119)
	at dev.tidings.internal.transaction.UnitOfWork$Batch.run(UnitOfWork.java:203)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$call$0(UnitOfWork.java:92)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$1(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.ConnectionLease.inTime(ConnectionLease.java:134)
	at dev.tidings.internal.transaction.UnitOfWork.lambda$callAll$0(UnitOfWork.java:104)
	at dev.tidings.internal.transaction.JdbcTransactions.runAndCommit(JdbcTransactions.java:69)
	at dev.tidings.internal.transaction.JdbcTransactions.call(JdbcTransactions.java:47)
	at dev.tidings.internal.transaction.ConnectionLease.transact(ConnectionLease.java:112)
	at dev.tidings.internal.transaction.UnitOfWork.callAll(UnitOfWork.java:121)
	at dev.tidings.internal.transaction.UnitOfWork.call(UnitOfWork.java:92)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.transact(HandlerRunner.java:218)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$2(HandlerRunner.java:202)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.lambda$intercepted$0(HandlerCall.java:36)
	at dev.tidings.internal.context.Interception.lambda$aroundTransaction$0(Interception.java:189)
	at dev.tidings.internal.context.Interception.from(Interception.java:194)
	at dev.tidings.internal.context.Interception.around(Interception.java:173)
	at dev.tidings.internal.context.Interception.aroundTransaction(Interception.java:185)
	at dev.tidings.internal.consumer.pipeline.HandlerCall.intercepted(HandlerCall.java:34)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$0(HandlerRunner.java:202)
	at dev.tidings.internal.context.CauseMarks.around(CauseMarks.java:52)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$call$3(HandlerRunner.java:204)
	at dev.tidings.internal.personal.UsedKeys.during(UsedKeys.java:101)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.call(HandlerRunner.java:204)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.handle(HandlerRunner.java:163)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$2(HandlerRunner.java:73)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:81)
	at dev.tidings.internal.consumer.pipeline.LogContext.around(LogContext.java:28)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.trace(HandlerRunner.java:132)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$1(HandlerRunner.java:73)
	at dev.tidings.internal.recurring.TickTurns$Turn.during(TickTurns.java:59)
	at dev.tidings.internal.consumer.pipeline.HandlerRunner.lambda$runHandler$0(HandlerRunner.java:72)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.work(HandlerCalls.java:169)
	at dev.tidings.internal.consumer.pipeline.HandlerCalls$Run.lambda$start$0(HandlerCalls.java:159)
	at dev.tidings.internal.background.FreshThread.run(FreshThread.java:34)
	at dev.tidings.internal.background.FreshThread.lambda$new$0(FreshThread.java:28)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)
', '', 'hold', '{"type": "toll.paid", "appId": "urn:toll#toll.paid", "headers": {"cloudEvents_id": "accepted-dead-1", "cloudEvents_time": "2027-01-08T06:57:52.969712023Z", "cloudEvents_type": "toll.paid", "cloudEvents_source": "urn:toll#toll.paid", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "accepted-dead-1"}, "messageId": "accepted-dead-1", "timestamp": {"$time": "2027-01-08T06:57:52.969712023Z"}, "contentType": "application/json", "correlationId": "accepted-dead-1"}', '\x7b22636172223a2261636365707465642d64656164222c2273746570223a317d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (17, 'hold', 'BEHIND', 'urn:tidings:depot', '01a2f416-ed2f-791b-b27e-e5d19d596f2f', '2027-01-08 06:57:52.943569+00', 'cargo.stowed', 'coded-dead', '01a2f416-ed2f-791b-b27e-e5d19d596f2f', true, false, NULL, 1745360623253367, 0, 0, 0, NULL, '2027-01-08 06:57:53.12102+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'cargo.events', 'cargo.stowed', '{"type": "cargo.stowed", "appId": "urn:tidings:depot", "headers": {"cloudEvents_id": "01a2f416-ed2f-791b-b27e-e5d19d596f2f", "cloudEvents_time": "2027-01-08T06:57:52.943569Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_subject": "coded-dead", "tidings-bytes-schema": "AP/D", "cloudEvents_dataschema": "urn:tidings:schema:cargo.stowed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-ed2f-791b-b27e-e5d19d596f2f"}, "messageId": "01a2f416-ed2f-791b-b27e-e5d19d596f2f", "timestamp": {"$time": "2027-01-08T06:57:52.943569Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "01a2f416-ed2f-791b-b27e-e5d19d596f2f"}', '\x00ffc302636f6465642d64656164', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (18, 'to-port', 'BEHIND', 'urn:tidings:depot', '01a2f416-ed32-7629-9440-aa082b684891', '2027-01-08 06:57:52.946385+00', 'ferry.sailed', 'forwarded-dead', '01a2f416-ed32-7629-9440-aa082b684891', true, false, NULL, 700390069257937, 0, 0, 0, NULL, '2027-01-08 06:57:53.13914+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'ferry.events', 'ferry.sailed', '{"type": "ferry.sailed", "appId": "urn:tidings:depot", "messageId": "01a2f416-ed32-7629-9440-aa082b684891", "timestamp": {"$time": "2027-01-08T06:57:52.946385Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-ed32-7629-9440-aa082b684891"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656433322d373632392d393434302d616130383262363834383931222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35322e3934363338355a222c227375626a656374223a22666f727761726465642d64656164222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656433322d373632392d393434302d616130383262363834383931222c2264617461223a7b226665727279223a22666f727761726465642d64656164222c2273746570223a327d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (20, 'hold', 'RETRY', 'urn:tidings:depot', '01a2f416-edc6-7fb7-987c-77f26d994834', '2027-01-08 06:57:53.094982+00', 'cargo.stowed', 'coded-retry', '01a2f416-edc6-7fb7-987c-77f26d994834', true, false, '2027-01-08 06:58:53.256739+00', 3445750101528786, 1, 1, 0, NULL, '2027-01-08 06:57:53.256818+00', '2027-01-08 06:57:53.233997+00', '2027-01-08 06:57:53.233997+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', NULL, 'cargo.events', 'cargo.stowed', '{"type": "cargo.stowed", "appId": "urn:tidings:depot", "headers": {"cloudEvents_id": "01a2f416-edc6-7fb7-987c-77f26d994834", "cloudEvents_time": "2027-01-08T06:57:53.094982Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_subject": "coded-retry", "tidings-bytes-schema": "AP/D", "cloudEvents_dataschema": "urn:tidings:schema:cargo.stowed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-edc6-7fb7-987c-77f26d994834"}, "messageId": "01a2f416-edc6-7fb7-987c-77f26d994834", "timestamp": {"$time": "2027-01-08T06:57:53.094982Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "01a2f416-edc6-7fb7-987c-77f26d994834"}', '\x00ffc301636f6465642d7265747279', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (21, 'to-port', 'RETRY', 'urn:tidings:depot', '01a2f416-edcd-76d5-9f7e-444bcc4f11e5', '2027-01-08 06:57:53.101427+00', 'ferry.sailed', 'forwarded-retry', '01a2f416-edcd-76d5-9f7e-444bcc4f11e5', true, false, '2027-01-08 06:58:53.336851+00', 116423685910308, 0, 0, 0, NULL, '2027-01-08 06:57:53.336927+00', '2027-01-08 06:57:53.313881+00', '2027-01-08 06:57:53.313881+00', 'retry-after', NULL, 'retry after PT1M: not now', 'dev.tidings.RetryAfter', NULL, 'ferry.events', 'ferry.sailed', '{"type": "ferry.sailed", "appId": "urn:tidings:depot", "messageId": "01a2f416-edcd-76d5-9f7e-444bcc4f11e5", "timestamp": {"$time": "2027-01-08T06:57:53.101427Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-edcd-76d5-9f7e-444bcc4f11e5"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656463642d373664352d396637652d343434626363346631316535222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35332e3130313432375a222c227375626a656374223a22666f727761726465642d7265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656463642d373664352d396637652d343434626363346631316535222c2264617461223a7b226665727279223a22666f727761726465642d7265747279222c2273746570223a317d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (22, 'hold', 'RETRY', 'urn:toll#toll.paid', 'accepted-retry-1', '2027-01-08 06:57:53.174195+00', 'toll.paid', 'accepted-retry', 'accepted-retry-1', true, false, '2027-01-08 06:58:53.356394+00', 4314250610426208, 1, 1, 0, NULL, '2027-01-08 06:57:53.356473+00', '2027-01-08 06:57:53.323125+00', '2027-01-08 06:57:53.323125+00', 'handler-failed', NULL, 'not now', 'java.lang.IllegalStateException', NULL, '', 'hold', '{"type": "toll.paid", "appId": "urn:toll#toll.paid", "headers": {"cloudEvents_id": "accepted-retry-1", "cloudEvents_time": "2027-01-08T06:57:53.174195240Z", "cloudEvents_type": "toll.paid", "cloudEvents_source": "urn:toll#toll.paid", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "accepted-retry-1"}, "messageId": "accepted-retry-1", "timestamp": {"$time": "2027-01-08T06:57:53.174195240Z"}, "contentType": "application/json", "correlationId": "accepted-retry-1"}', '\x7b22636172223a2261636365707465642d7265747279222c2273746570223a317d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (23, 'hold', 'BEHIND', 'urn:tidings:depot', '01a2f416-edcd-7a63-bf28-44034aa9108d', '2027-01-08 06:57:53.101649+00', 'cargo.stowed', 'coded-retry', '01a2f416-edcd-7a63-bf28-44034aa9108d', true, false, NULL, 1580376954337427, 0, 0, 0, NULL, '2027-01-08 06:57:53.392067+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'cargo.events', 'cargo.stowed', '{"type": "cargo.stowed", "appId": "urn:tidings:depot", "headers": {"cloudEvents_id": "01a2f416-edcd-7a63-bf28-44034aa9108d", "cloudEvents_time": "2027-01-08T06:57:53.101649Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:tidings:depot", "cloudEvents_subject": "coded-retry", "tidings-bytes-schema": "AP/D", "cloudEvents_dataschema": "urn:tidings:schema:cargo.stowed:1.0.0", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "01a2f416-edcd-7a63-bf28-44034aa9108d"}, "messageId": "01a2f416-edcd-7a63-bf28-44034aa9108d", "timestamp": {"$time": "2027-01-08T06:57:53.101649Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "01a2f416-edcd-7a63-bf28-44034aa9108d"}', '\x00ffc302636f6465642d7265747279', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (24, 'to-port', 'BEHIND', 'urn:tidings:depot', '01a2f416-edd5-7daa-8006-8e7c9a9542b0', '2027-01-08 06:57:53.109854+00', 'ferry.sailed', 'forwarded-retry', '01a2f416-edd5-7daa-8006-8e7c9a9542b0', true, false, NULL, 896853436162555, 0, 0, 0, NULL, '2027-01-08 06:57:53.429917+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'ferry.events', 'ferry.sailed', '{"type": "ferry.sailed", "appId": "urn:tidings:depot", "messageId": "01a2f416-edd5-7daa-8006-8e7c9a9542b0", "timestamp": {"$time": "2027-01-08T06:57:53.109854Z"}, "contentType": "application/cloudevents+json; charset=UTF-8", "correlationId": "01a2f416-edd5-7daa-8006-8e7c9a9542b0"}', '\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663431362d656464352d376461612d383030362d386537633961393534326230222c22736f75726365223a2275726e3a746964696e67733a6465706f74222c2274797065223a2266657272792e7361696c6564222c2274696d65223a22323032372d30312d30385430363a35373a35332e3130393835345a222c227375626a656374223a22666f727761726465642d7265747279222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461736368656d61223a2275726e3a746964696e67733a736368656d613a66657272792e7361696c65643a312e302e30222c22636f7272656c6174696f6e6964223a2230316132663431362d656464352d376461612d383030362d386537633961393534326230222c2264617461223a7b226665727279223a22666f727761726465642d7265747279222c2273746570223a327d7d', NULL, NULL, NULL);
INSERT INTO tidings.unhandled OVERRIDING SYSTEM VALUE VALUES (25, 'hold', 'BEHIND', 'urn:toll#cargo.stowed', 'accepted-retry-2', '2027-01-08 06:57:53.174195+00', 'cargo.stowed', 'accepted-retry', 'accepted-retry-2', true, false, NULL, 4128761299001584, 0, 0, 0, NULL, '2027-01-08 06:57:53.4448+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '', 'hold', '{"type": "cargo.stowed", "appId": "urn:toll#cargo.stowed", "headers": {"cloudEvents_id": "accepted-retry-2", "cloudEvents_time": "2027-01-08T06:57:53.174195240Z", "cloudEvents_type": "cargo.stowed", "cloudEvents_source": "urn:toll#cargo.stowed", "cloudEvents_subject": "accepted-retry", "tidings-bytes-schema": "AP/D", "cloudEvents_specversion": "1.0", "cloudEvents_correlationid": "accepted-retry-2"}, "messageId": "accepted-retry-2", "timestamp": {"$time": "2027-01-08T06:57:53.174195240Z"}, "contentType": "application/octet-stream; by=codec", "correlationId": "accepted-retry-2"}', '\x00ffc30261636365707465642d7265747279', NULL, NULL, NULL);


--
-- Name: effect_at_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.effect_at_seq', 19, true);


--
-- Name: event_position; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.event_position', 9, true);


--
-- Name: operator_audit_id_seq; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.operator_audit_id_seq', 3, true);


--
-- Name: outbox_id_0; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_0', 1, false);


--
-- Name: outbox_id_1; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_1', 2, true);


--
-- Name: outbox_id_10; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_10', 1, false);


--
-- Name: outbox_id_11; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_11', 2, true);


--
-- Name: outbox_id_12; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_12', 1, true);


--
-- Name: outbox_id_13; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_13', 1, false);


--
-- Name: outbox_id_14; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_14', 1, false);


--
-- Name: outbox_id_15; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_15', 4, true);


--
-- Name: outbox_id_16; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_16', 1, false);


--
-- Name: outbox_id_17; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_17', 5, true);


--
-- Name: outbox_id_18; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_18', 1, false);


--
-- Name: outbox_id_19; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_19', 1, true);


--
-- Name: outbox_id_2; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_2', 1, false);


--
-- Name: outbox_id_20; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_20', 1, false);


--
-- Name: outbox_id_21; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_21', 1, true);


--
-- Name: outbox_id_22; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_22', 1, true);


--
-- Name: outbox_id_23; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_23', 1, true);


--
-- Name: outbox_id_24; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_24', 2, true);


--
-- Name: outbox_id_25; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_25', 2, true);


--
-- Name: outbox_id_26; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_26', 7, true);


--
-- Name: outbox_id_27; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_27', 1, false);


--
-- Name: outbox_id_28; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_28', 3, true);


--
-- Name: outbox_id_29; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_29', 1, false);


--
-- Name: outbox_id_3; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_3', 1, false);


--
-- Name: outbox_id_30; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_30', 1, false);


--
-- Name: outbox_id_31; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_31', 1, true);


--
-- Name: outbox_id_32; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_32', 5, true);


--
-- Name: outbox_id_33; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_33', 1, false);


--
-- Name: outbox_id_34; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_34', 2, true);


--
-- Name: outbox_id_35; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_35', 2, true);


--
-- Name: outbox_id_36; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_36', 1, true);


--
-- Name: outbox_id_37; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_37', 6, true);


--
-- Name: outbox_id_38; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_38', 1, false);


--
-- Name: outbox_id_39; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_39', 1, false);


--
-- Name: outbox_id_4; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_4', 3, true);


--
-- Name: outbox_id_40; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_40', 1, false);


--
-- Name: outbox_id_41; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_41', 6, true);


--
-- Name: outbox_id_42; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_42', 1, false);


--
-- Name: outbox_id_43; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_43', 1, false);


--
-- Name: outbox_id_44; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_44', 4, true);


--
-- Name: outbox_id_45; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_45', 1, false);


--
-- Name: outbox_id_46; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_46', 1, true);


--
-- Name: outbox_id_47; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_47', 1, false);


--
-- Name: outbox_id_48; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_48', 1, true);


--
-- Name: outbox_id_49; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_49', 2, true);


--
-- Name: outbox_id_5; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_5', 1, false);


--
-- Name: outbox_id_50; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_50', 1, false);


--
-- Name: outbox_id_51; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_51', 1, false);


--
-- Name: outbox_id_52; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_52', 1, false);


--
-- Name: outbox_id_53; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_53', 6, true);


--
-- Name: outbox_id_54; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_54', 2, true);


--
-- Name: outbox_id_55; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_55', 1, true);


--
-- Name: outbox_id_56; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_56', 1, false);


--
-- Name: outbox_id_57; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_57', 3, true);


--
-- Name: outbox_id_58; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_58', 1, false);


--
-- Name: outbox_id_59; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_59', 1, false);


--
-- Name: outbox_id_6; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_6', 3, true);


--
-- Name: outbox_id_60; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_60', 3, true);


--
-- Name: outbox_id_61; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_61', 1, false);


--
-- Name: outbox_id_62; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_62', 1, true);


--
-- Name: outbox_id_63; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_63', 7, true);


--
-- Name: outbox_id_7; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_7', 4, true);


--
-- Name: outbox_id_8; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_8', 1, true);


--
-- Name: outbox_id_9; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_id_9', 1, false);


--
-- Name: outbox_unrouted_id_seq; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.outbox_unrouted_id_seq', 2, true);


--
-- Name: saga_event_position_seq; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.saga_event_position_seq', 6, true);


--
-- Name: scheduled_seq_seq; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.scheduled_seq_seq', 3, true);


--
-- Name: unhandled_id_seq; Type: SEQUENCE SET; Schema: tidings; Owner: -
--

SELECT pg_catalog.setval('tidings.unhandled_id_seq', 25, true);


--
-- Name: announcement announcement_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.announcement
    ADD CONSTRAINT announcement_pkey PRIMARY KEY (application, queue, type);


--
-- Name: archive_instance archive_instance_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_instance
    ADD CONSTRAINT archive_instance_pkey PRIMARY KEY (instance);


--
-- Name: archive_loss archive_loss_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_loss
    ADD CONSTRAINT archive_loss_pkey PRIMARY KEY (queue, source);


--
-- Name: archive_outside archive_outside_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_outside
    ADD CONSTRAINT archive_outside_pkey PRIMARY KEY (type);


--
-- Name: archive archive_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY (created_at, lane, id);


--
-- Name: archive_place archive_place_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_place
    ADD CONSTRAINT archive_place_pkey PRIMARY KEY (kind, name, address);


--
-- Name: archive_queue archive_queue_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_queue
    ADD CONSTRAINT archive_queue_pkey PRIMARY KEY (queue);


--
-- Name: archive_state archive_state_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.archive_state
    ADD CONSTRAINT archive_state_pkey PRIMARY KEY (singleton);


--
-- Name: event_appended event_appended_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_appended
    ADD CONSTRAINT event_appended_pkey PRIMARY KEY (stream_type, stream_id, id);


--
-- Name: event_definition event_definition_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_definition
    ADD CONSTRAINT event_definition_pkey PRIMARY KEY (projection, number);


--
-- Name: event_parked event_parked_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_parked
    ADD CONSTRAINT event_parked_pkey PRIMARY KEY (projection, shard, stream_type, stream_id);


--
-- Name: event event_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event
    ADD CONSTRAINT event_pkey PRIMARY KEY ("position");


--
-- Name: event_projection event_projection_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_projection
    ADD CONSTRAINT event_projection_pkey PRIMARY KEY (name, shard);


--
-- Name: event_projector event_projector_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_projector
    ADD CONSTRAINT event_projector_pkey PRIMARY KEY (projection, owner);


--
-- Name: event_state event_state_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_state
    ADD CONSTRAINT event_state_pkey PRIMARY KEY (stream_type, stream_id);


--
-- Name: event_stream event_stream_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_stream
    ADD CONSTRAINT event_stream_pkey PRIMARY KEY (type, id);


--
-- Name: event event_stream_type_stream_id_version_key; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event
    ADD CONSTRAINT event_stream_type_stream_id_version_key UNIQUE (stream_type, stream_id, version);


--
-- Name: event_tag event_tag_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.event_tag
    ADD CONSTRAINT event_tag_pkey PRIMARY KEY (tag, "position");


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_20270107 inbox_20270107_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_20270107
    ADD CONSTRAINT inbox_20270107_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_20270108 inbox_20270108_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_20270108
    ADD CONSTRAINT inbox_20270108_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_20270109 inbox_20270109_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_20270109
    ADD CONSTRAINT inbox_20270109_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_20270110 inbox_20270110_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_20270110
    ADD CONSTRAINT inbox_20270110_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_20270111 inbox_20270111_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_20270111
    ADD CONSTRAINT inbox_20270111_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_consumer inbox_consumer_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_consumer
    ADD CONSTRAINT inbox_consumer_pkey PRIMARY KEY (consumer);


--
-- Name: inbox_horizon inbox_horizon_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_horizon
    ADD CONSTRAINT inbox_horizon_pkey PRIMARY KEY (singleton);


--
-- Name: inbox_rest inbox_rest_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_rest
    ADD CONSTRAINT inbox_rest_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: inbox_untimed inbox_untimed_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.inbox_untimed
    ADD CONSTRAINT inbox_untimed_pkey PRIMARY KEY (consumer, source, id, "time");


--
-- Name: instance_trouble instance_trouble_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.instance_trouble
    ADD CONSTRAINT instance_trouble_pkey PRIMARY KEY (instance);


--
-- Name: operator_audit operator_audit_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.operator_audit
    ADD CONSTRAINT operator_audit_pkey PRIMARY KEY (at, id);


--
-- Name: operator_job_letters operator_job_letters_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.operator_job_letters
    ADD CONSTRAINT operator_job_letters_pkey PRIMARY KEY (job, place);


--
-- Name: operator_job operator_job_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.operator_job
    ADD CONSTRAINT operator_job_pkey PRIMARY KEY (id);


--
-- Name: operator_note operator_note_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.operator_note
    ADD CONSTRAINT operator_note_pkey PRIMARY KEY (key);


--
-- Name: outbox_floor outbox_floor_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_floor
    ADD CONSTRAINT outbox_floor_pkey PRIMARY KEY (lane);


--
-- Name: outbox_lane outbox_lane_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_lane
    ADD CONSTRAINT outbox_lane_pkey PRIMARY KEY (lane);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (lane, id);


--
-- Name: outbox_relay outbox_relay_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_relay
    ADD CONSTRAINT outbox_relay_pkey PRIMARY KEY (owner);


--
-- Name: outbox_route outbox_route_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_route
    ADD CONSTRAINT outbox_route_pkey PRIMARY KEY (type, exchange, routing_key);


--
-- Name: outbox_unrouted outbox_unrouted_message_id_source_exchange_routing_key_key; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_unrouted
    ADD CONSTRAINT outbox_unrouted_message_id_source_exchange_routing_key_key UNIQUE (message_id, source, exchange, routing_key);


--
-- Name: outbox_unrouted outbox_unrouted_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.outbox_unrouted
    ADD CONSTRAINT outbox_unrouted_pkey PRIMARY KEY (type, kept_at, id);


--
-- Name: personal_key personal_key_id_key; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.personal_key
    ADD CONSTRAINT personal_key_id_key UNIQUE (id);


--
-- Name: personal_key personal_key_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.personal_key
    ADD CONSTRAINT personal_key_pkey PRIMARY KEY (person);


--
-- Name: recurrence recurrence_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.recurrence
    ADD CONSTRAINT recurrence_pkey PRIMARY KEY (source, name);


--
-- Name: saga_event saga_event_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga_event
    ADD CONSTRAINT saga_event_pkey PRIMARY KEY (key, name, step, "position");


--
-- Name: saga saga_name_key_key; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga
    ADD CONSTRAINT saga_name_key_key UNIQUE (name, key);


--
-- Name: saga_participation saga_participation_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga_participation
    ADD CONSTRAINT saga_participation_pkey PRIMARY KEY (saga, step);


--
-- Name: saga saga_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga
    ADD CONSTRAINT saga_pkey PRIMARY KEY (id);


--
-- Name: saga_transition saga_transition_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga_transition
    ADD CONSTRAINT saga_transition_pkey PRIMARY KEY (saga, revision);


--
-- Name: saga_wait saga_wait_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga_wait
    ADD CONSTRAINT saga_wait_pkey PRIMARY KEY (saga, step);


--
-- Name: saga_wait_step saga_wait_step_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.saga_wait_step
    ADD CONSTRAINT saga_wait_step_pkey PRIMARY KEY (name, version, step);


--
-- Name: scheduled scheduled_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.scheduled
    ADD CONSTRAINT scheduled_pkey PRIMARY KEY (source, message_id);


--
-- Name: service_binding service_binding_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_binding
    ADD CONSTRAINT service_binding_pkey PRIMARY KEY (source, queue, type, exchange, routing_key);


--
-- Name: service_broker_note service_broker_note_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_broker_note
    ADD CONSTRAINT service_broker_note_pkey PRIMARY KEY (key);


--
-- Name: service_declaration service_declaration_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_declaration
    ADD CONSTRAINT service_declaration_pkey PRIMARY KEY (instance);


--
-- Name: service_dropped service_dropped_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_dropped
    ADD CONSTRAINT service_dropped_pkey PRIMARY KEY (queue, type, exchange, routing_key);


--
-- Name: service_instance service_instance_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_instance
    ADD CONSTRAINT service_instance_pkey PRIMARY KEY (name);


--
-- Name: service_link service_link_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_link
    ADD CONSTRAINT service_link_pkey PRIMARY KEY (queue, former, type);


--
-- Name: service_publication service_publication_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_publication
    ADD CONSTRAINT service_publication_pkey PRIMARY KEY (source, type);


--
-- Name: service_queue service_queue_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_queue
    ADD CONSTRAINT service_queue_pkey PRIMARY KEY (source, queue);


--
-- Name: service_revision service_revision_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_revision
    ADD CONSTRAINT service_revision_pkey PRIMARY KEY (singleton);


--
-- Name: service_saga_step service_saga_step_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_saga_step
    ADD CONSTRAINT service_saga_step_pkey PRIMARY KEY (saga, version, "position");


--
-- Name: service_topology service_topology_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_topology
    ADD CONSTRAINT service_topology_pkey PRIMARY KEY (kind, name, transport);


--
-- Name: service_trend service_trend_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.service_trend
    ADD CONSTRAINT service_trend_pkey PRIMARY KEY (minutes, since, queue);


--
-- Name: subscription_pause subscription_pause_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.subscription_pause
    ADD CONSTRAINT subscription_pause_pkey PRIMARY KEY (queue);


--
-- Name: tidings_schema_history tidings_schema_history_pk; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.tidings_schema_history
    ADD CONSTRAINT tidings_schema_history_pk PRIMARY KEY (installed_rank);


--
-- Name: unhandled unhandled_pkey; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.unhandled
    ADD CONSTRAINT unhandled_pkey PRIMARY KEY (id);


--
-- Name: unhandled unhandled_queue_source_message_id_key; Type: CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.unhandled
    ADD CONSTRAINT unhandled_queue_source_message_id_key UNIQUE (queue, source, message_id);


--
-- Name: archive_message; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX archive_message ON tidings.archive USING btree (message_id);


--
-- Name: event_type; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX event_type ON tidings.event USING btree (type, "position");


--
-- Name: inbox_rest_handled_at; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX inbox_rest_handled_at ON tidings.inbox_rest USING btree (handled_at);


--
-- Name: inbox_untimed_handled_at; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX inbox_untimed_handled_at ON tidings.inbox_untimed USING btree (handled_at);


--
-- Name: message_history_correlation; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_correlation ON ONLY tidings.message_history USING btree (correlation_id);


--
-- Name: message_history_0_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_0_correlation_id_idx ON tidings.message_history_0 USING btree (correlation_id);


--
-- Name: message_history_id; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_id ON ONLY tidings.message_history USING btree (message_id);


--
-- Name: message_history_0_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_0_message_id_idx ON tidings.message_history_0 USING btree (message_id);


--
-- Name: message_history_subject; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_subject ON ONLY tidings.message_history USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_0_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_0_subject_idx ON tidings.message_history_0 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_1_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_1_correlation_id_idx ON tidings.message_history_1 USING btree (correlation_id);


--
-- Name: message_history_1_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_1_message_id_idx ON tidings.message_history_1 USING btree (message_id);


--
-- Name: message_history_1_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_1_subject_idx ON tidings.message_history_1 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_2_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_2_correlation_id_idx ON tidings.message_history_2 USING btree (correlation_id);


--
-- Name: message_history_2_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_2_message_id_idx ON tidings.message_history_2 USING btree (message_id);


--
-- Name: message_history_2_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_2_subject_idx ON tidings.message_history_2 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_3_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_3_correlation_id_idx ON tidings.message_history_3 USING btree (correlation_id);


--
-- Name: message_history_3_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_3_message_id_idx ON tidings.message_history_3 USING btree (message_id);


--
-- Name: message_history_3_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_3_subject_idx ON tidings.message_history_3 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_4_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_4_correlation_id_idx ON tidings.message_history_4 USING btree (correlation_id);


--
-- Name: message_history_4_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_4_message_id_idx ON tidings.message_history_4 USING btree (message_id);


--
-- Name: message_history_4_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_4_subject_idx ON tidings.message_history_4 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_5_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_5_correlation_id_idx ON tidings.message_history_5 USING btree (correlation_id);


--
-- Name: message_history_5_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_5_message_id_idx ON tidings.message_history_5 USING btree (message_id);


--
-- Name: message_history_5_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_5_subject_idx ON tidings.message_history_5 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_6_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_6_correlation_id_idx ON tidings.message_history_6 USING btree (correlation_id);


--
-- Name: message_history_6_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_6_message_id_idx ON tidings.message_history_6 USING btree (message_id);


--
-- Name: message_history_6_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_6_subject_idx ON tidings.message_history_6 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: message_history_7_correlation_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_7_correlation_id_idx ON tidings.message_history_7 USING btree (correlation_id);


--
-- Name: message_history_7_message_id_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_7_message_id_idx ON tidings.message_history_7 USING btree (message_id);


--
-- Name: message_history_7_subject_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX message_history_7_subject_idx ON tidings.message_history_7 USING btree (subject) WHERE (subject IS NOT NULL);


--
-- Name: operator_audit_job; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_audit_job ON tidings.operator_audit USING btree (job) WHERE (job IS NOT NULL);


--
-- Name: operator_audit_what; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_audit_what ON tidings.operator_audit USING btree (what, at, id);


--
-- Name: operator_audit_who; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_audit_who ON tidings.operator_audit USING btree (who, at, id);


--
-- Name: operator_job_active; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_job_active ON tidings.operator_job USING btree (id) WHERE ((state = ANY (ARRAY['COUNTING'::text, 'RUNNING'::text])) AND (NOT attended));


--
-- Name: operator_job_started; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_job_started ON tidings.operator_job USING btree (started_at, id) WHERE (started_at IS NOT NULL);


--
-- Name: operator_job_unfinished; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX operator_job_unfinished ON tidings.operator_job USING btree (started_at, id) WHERE (state = ANY (ARRAY['RUNNING'::text, 'STOPPED'::text]));


--
-- Name: outbox_command; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX outbox_command ON tidings.outbox USING btree (message_id, source) WHERE must_route;


--
-- Name: outbox_due; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX outbox_due ON tidings.outbox USING btree (((lane + 0)), held_until, id) WHERE (held_until IS NOT NULL);


--
-- Name: outbox_given_up; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX outbox_given_up ON tidings.outbox USING btree (given_up_at) WHERE (given_up_at IS NOT NULL);


--
-- Name: outbox_held; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX outbox_held ON tidings.outbox USING btree (((lane + 0)), subject, id) WHERE ((held_until IS NOT NULL) AND (given_up_at IS NULL));


--
-- Name: outbox_tried; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX outbox_tried ON tidings.outbox USING btree (tidings.outbox_obstacle(lane, exchange, routing_key, reason), held_until) WHERE (held_until < 'infinity'::timestamp with time zone);


--
-- Name: personal_key_master; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX personal_key_master ON tidings.personal_key USING btree (master);


--
-- Name: saga_aside; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_aside ON tidings.saga USING btree (status, id) WHERE (status = ANY (ARRAY['COMPENSATING'::text, 'COMPENSATED'::text, 'CANCELLED'::text, 'STUCK'::text]));


--
-- Name: saga_due; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_due ON tidings.saga USING btree (name, version, due_at) WHERE (due_at IS NOT NULL);


--
-- Name: saga_event_expired; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_event_expired ON tidings.saga_event USING btree (delete_at);


--
-- Name: saga_failing; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_failing ON tidings.saga USING btree (name) WHERE (failures >= 3);


--
-- Name: saga_stuck; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_stuck ON tidings.saga USING btree (name) WHERE (status = 'STUCK'::text);


--
-- Name: saga_unended; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_unended ON tidings.saga USING btree (name, version, id) WHERE (status = ANY (ARRAY['RUNNING'::text, 'COMPENSATING'::text, 'STUCK'::text]));


--
-- Name: saga_wait_key; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_wait_key ON tidings.saga_wait USING btree (key, name, step, saga) WHERE (key IS NOT NULL);


--
-- Name: saga_wait_until; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX saga_wait_until ON tidings.saga_wait USING btree (until) WHERE (is_open AND (until IS NOT NULL));


--
-- Name: scheduled_due; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX scheduled_due ON tidings.scheduled USING btree (due_at, seq);


--
-- Name: tidings_schema_history_s_idx; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX tidings_schema_history_s_idx ON tidings.tidings_schema_history USING btree (success);


--
-- Name: unhandled_awaits_version; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_awaits_version ON tidings.unhandled USING btree (queue, id) WHERE ((state = 'DEAD'::text) AND (awaits_version_since IS NOT NULL));


--
-- Name: unhandled_behind; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_behind ON tidings.unhandled USING btree (queue, subject, id) WHERE (state = 'BEHIND'::text);


--
-- Name: unhandled_chain; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_chain ON tidings.unhandled USING btree (queue, subject, id) WHERE (blocks AND (state <> 'DISCARDED'::text));


--
-- Name: unhandled_dead; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_dead ON tidings.unhandled USING btree (id) WHERE (state = 'DEAD'::text);


--
-- Name: unhandled_discarded; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_discarded ON tidings.unhandled USING btree (id) WHERE (state = 'DISCARDED'::text);


--
-- Name: unhandled_discarded_at; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_discarded_at ON tidings.unhandled USING btree (discarded_at) WHERE (state = 'DISCARDED'::text);


--
-- Name: unhandled_due; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_due ON tidings.unhandled USING btree (queue, ((attempts > ended)), due_at) WHERE (state = 'RETRY'::text);


--
-- Name: unhandled_failed; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_failed ON tidings.unhandled USING btree (queue, last_failure, id) WHERE (state = 'RETRY'::text);


--
-- Name: unhandled_failed_again; Type: INDEX; Schema: tidings; Owner: -
--

CREATE INDEX unhandled_failed_again ON tidings.unhandled USING btree (replay) WHERE ((replay IS NOT NULL) AND ((state = 'DEAD'::text) OR (ended > 0)));


--
-- Name: inbox_20270107_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_20270107_pkey;


--
-- Name: inbox_20270108_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_20270108_pkey;


--
-- Name: inbox_20270109_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_20270109_pkey;


--
-- Name: inbox_20270110_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_20270110_pkey;


--
-- Name: inbox_20270111_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_20270111_pkey;


--
-- Name: inbox_rest_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_rest_pkey;


--
-- Name: inbox_untimed_pkey; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.inbox_pkey ATTACH PARTITION tidings.inbox_untimed_pkey;


--
-- Name: message_history_0_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_0_correlation_id_idx;


--
-- Name: message_history_0_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_0_message_id_idx;


--
-- Name: message_history_0_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_0_subject_idx;


--
-- Name: message_history_1_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_1_correlation_id_idx;


--
-- Name: message_history_1_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_1_message_id_idx;


--
-- Name: message_history_1_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_1_subject_idx;


--
-- Name: message_history_2_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_2_correlation_id_idx;


--
-- Name: message_history_2_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_2_message_id_idx;


--
-- Name: message_history_2_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_2_subject_idx;


--
-- Name: message_history_3_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_3_correlation_id_idx;


--
-- Name: message_history_3_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_3_message_id_idx;


--
-- Name: message_history_3_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_3_subject_idx;


--
-- Name: message_history_4_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_4_correlation_id_idx;


--
-- Name: message_history_4_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_4_message_id_idx;


--
-- Name: message_history_4_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_4_subject_idx;


--
-- Name: message_history_5_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_5_correlation_id_idx;


--
-- Name: message_history_5_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_5_message_id_idx;


--
-- Name: message_history_5_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_5_subject_idx;


--
-- Name: message_history_6_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_6_correlation_id_idx;


--
-- Name: message_history_6_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_6_message_id_idx;


--
-- Name: message_history_6_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_6_subject_idx;


--
-- Name: message_history_7_correlation_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_correlation ATTACH PARTITION tidings.message_history_7_correlation_id_idx;


--
-- Name: message_history_7_message_id_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_id ATTACH PARTITION tidings.message_history_7_message_id_idx;


--
-- Name: message_history_7_subject_idx; Type: INDEX ATTACH; Schema: tidings; Owner: -
--

ALTER INDEX tidings.message_history_subject ATTACH PARTITION tidings.message_history_7_subject_idx;


--
-- Name: outbox_relay archive_check_instance; Type: TRIGGER; Schema: tidings; Owner: -
--

CREATE TRIGGER archive_check_instance AFTER INSERT ON tidings.outbox_relay FOR EACH ROW EXECUTE FUNCTION tidings.archive_check_instance();


--
-- Name: outbox archive_copy; Type: TRIGGER; Schema: tidings; Owner: -
--

CREATE TRIGGER archive_copy AFTER DELETE ON tidings.outbox REFERENCING OLD TABLE AS deleted_rows FOR EACH STATEMENT EXECUTE FUNCTION tidings.archive_copy();


--
-- Name: service_binding archive_inherit; Type: TRIGGER; Schema: tidings; Owner: -
--

CREATE TRIGGER archive_inherit AFTER DELETE ON tidings.service_binding FOR EACH ROW WHEN ((NOT isempty(old.expected))) EXECUTE FUNCTION tidings.archive_inherit();


--
-- Name: operator_job_letters operator_job_letters_job_fkey; Type: FK CONSTRAINT; Schema: tidings; Owner: -
--

ALTER TABLE ONLY tidings.operator_job_letters
    ADD CONSTRAINT operator_job_letters_job_fkey FOREIGN KEY (job) REFERENCES tidings.operator_job(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


