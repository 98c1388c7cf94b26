-- The event store.

-- One row for each stream. An append locks it until its transaction ends.
create table event_stream (
    type    text   not null,
    id      text   not null,
    -- The version of the last event.
    version bigint not null,
    primary key (type, id)
) with (fillfactor = 70);

-- The events of all streams. Rows are never changed.
create table event (
    position       bigint      not null primary key,
    stream_type    text        not null,
    stream_id      text        not null,
    version        bigint      not null,
    id             text        not null,
    source         text        not null,
    type           text        not null,
    dataschema     text        not null,
    time           timestamptz not null,
    correlation_id text        not null,
    causation_id   text,
    data           text        not null,
    unique (stream_type, stream_id, version)
) with (autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 100000);

-- Finds events of a type in the order of their positions.
create index event_type on event (type, position);

-- Appends with an id, and the version that each returned. A repeated append gets the same answer.
create table event_appended (
    stream_type text   not null,
    stream_id   text   not null,
    id          text   not null,
    version     bigint not null,
    primary key (stream_type, stream_id, id)
);

-- Positions of events. The cache is 1, because a session that keeps positions would use them after readers have passed
-- them. The first position is drawn here: until then, a sequence does not tell whether its last value was drawn.
create sequence event_position cache 1;
do $$ begin perform nextval('event_position'); end $$;

-- Appends events to a stream. "wanted" is the version that the stream must have: -1 for any, -2 for a stream with
-- events. Returns the version after the append. After a conflict, returns the stream's own version.
--
-- Each step is a statement of its own, so it sees what others committed while this one waited. The first step locks the
-- stream's row. The second takes a shared advisory lock for the last position. The third draws new positions. So a
-- reader that sees a position also sees the lock of each transaction that may still commit a lower one.
--
-- A transaction needs only one such lock, and a setting records that it has one. A rollback to a savepoint undoes both.
create function event_append(
    append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[], types text[], dataschemas text[],
    times timestamptz[], correlations text[], causations text[], texts text[], out version bigint, out conflict boolean)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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

-- Appends one event, with the same steps and the same lock as event_append. It costs much less, because it needs no
-- arrays and few expressions: PL/pgSQL prepares each expression again in every transaction.
--
-- Returns null, without a change, if the stream does not have the wanted version or if another transaction has just
-- created it. Then event_append gives the answer.
create function event_append_one(
    of_type text, of_id text, wanted bigint, event_id text, source text, event_type text, dataschema text, event_time timestamptz,
    correlation text, causation text, data text) returns bigint
    language plpgsql volatile set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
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

-- Returns the position up to which no event can appear any more. Only open transactions that append events delay it.
--
-- It reads the last position first, and the locks second. A transaction that drew a position up to the last one then
-- has a lock below its position, or has ended.
create function event_horizon() returns bigint
    language plpgsql volatile set search_path from current as $$
declare
    newest bigint;
    first_open bigint;
begin
    newest := coalesce(pg_sequence_last_value('event_position'), 0);
    -- classid is the upper half of the lock's number. Its lower 16 bits are part of a position, and the others identify
    -- this schema.
    select min((l.classid::bigint & 65535) << 32 | l.objid::bigint) into first_open
      from pg_locks l
     where l.locktype = 'advisory' and l.objsubid = 1
       and l.database = (select d.oid from pg_database d where d.datname = current_database())
       and l.classid::bigint >> 16 = 'event_position'::regclass::oid::bigint & 32767;
    return least(newest, first_open);
end $$;

-- Returns the events of a stream by version.
create function event_read(of_type text, of_id text, after bigint, row_limit int) returns setof event
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
begin
    return query
    select e.* from event e
     where e.stream_type = of_type and e.stream_id = of_id and e.version > after
     order by e.stream_type, e.stream_id, e.version limit row_limit;
end $$;

-- Returns the shard of a stream. PostgreSQL uses this hash for its own partitions, so later versions keep it.
create function event_shard(of_type text, of_id text, shards int) returns int language sql immutable as $$
    select case when shards = 1 then 0 else ((hashtextextended(of_type || '/' || of_id, 0) & 2147483647) % shards)::int end
$$;

-- Returns events of some types and one shard, by position. It reads each type from its own part of the index, so other
-- events cost nothing. Each shard gets the erasures, because it may have written data of the person.
--
-- The comparison of both columns at once keeps the planner from using the index on positions. With that index, it would
-- read nearly all events to find a rare type.
create function event_next(types text[], after bigint, up_to bigint, shard int, shards int, row_limit int) returns setof event
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
begin
    return query
    select e.* from unnest(types) wanted (type)
     cross join lateral (select o.* from event o
                          where (o.type, o.position) > (wanted.type, after) and (o.type, o.position) <= (wanted.type, up_to)
                            and (event_shard(o.stream_type, o.stream_id, shards) = shard or o.type = 'tidings.person-erased')
                          order by o.type, o.position limit row_limit) e
     order by e.position limit row_limit;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 11';
