-- The event store.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- The events of all streams. Rows are never changed.
create table event (
    position       bigint not null,
    stream_type    text not null,
    stream_id      text not null,
    version        bigint not null,
    id             text not null,
    source         text not null,
    type           text not null,
    dataschema     text not null,
    time           timestamptz not null,
    correlation_id text not null,
    causation_id   text,
    data           text not null,
    PRIMARY KEY ("position"),
    UNIQUE (stream_type, stream_id, version)
) with (
    autovacuum_vacuum_insert_scale_factor = 0,
    autovacuum_vacuum_insert_threshold = 100000
);

-- Finds events of a type in the order of their positions.
CREATE INDEX event_type ON event (type, "position");

-- Appends with an id, and the version that each returned. A repeated append gets the same answer.
create table event_appended (
    stream_type text not null,
    stream_id   text not null,
    id          text not null,
    version     bigint not null,
    PRIMARY KEY (stream_type, stream_id, id)
);

-- The last stored state of each stream. Another shape means that the application can no longer read it.
create table event_state (
    stream_type text not null,
    stream_id   text not null,
    version     bigint not null,
    shape       text not null,
    state       text not null,
    probe       text not null default ''::text,
    PRIMARY KEY (stream_type, stream_id)
);

-- One row for each stream. An append locks it until its transaction ends.
create table event_stream (
    type    text not null,
    id      text not null,
    -- The version of the last event.
    version bigint not null,
    PRIMARY KEY (type, id)
) with (
    fillfactor = 70
);

-- One row for each tag of an event. A consistency boundary finds its events by tag.
create table event_tag (
    tag      text not null,
    position bigint not null,
    type     text not null,
    PRIMARY KEY (tag, "position")
);

-- How far the stored events of a type have the tags of its marked components.
create table event_tagging (
    type     text not null,
    marks    text not null,
    position bigint not null default 0,
    since    timestamptz not null default now(),
    -- Whether events without these tags may follow the position.
    is_open  boolean not null,
    PRIMARY KEY (type, marks)
);

-- Positions of events. The cache is 1, because a session that keeps positions would use them after readers have passed
-- them. The first position is drawn here: until then, a sequence does not tell whether its last value was drawn.
create sequence event_position increment 1 cache 1;

-- Appends events to a stream. "wanted" is the version that the stream must have: -1 for any, -2 for a stream with
-- events. Returns the version after the append. After a conflict, returns the stream's own version.
--
-- Each step is a statement of its own, so it sees what others committed while this one waited. The first step locks the
-- stream's row. The second takes a shared advisory lock for the last position. The third draws new positions. So a
-- reader that sees a position also sees the lock of each transaction that may still commit a lower one.
--
-- A transaction needs only one such lock, and a setting records that it has one. A rollback to a savepoint undoes both.
create function event_append(append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[],
        types text[], dataschemas text[], times timestamptz[], correlations text[], causations text[], texts text[],
        OUT version bigint, OUT conflict boolean)
    returns record
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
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
create function event_append_one(of_type text, of_id text, wanted bigint, event_id text, source text, event_type text,
        dataschema text, event_time timestamptz, correlation text, causation text, data text)
    returns bigint
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off
as $$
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

-- Appends events with tags, otherwise as event_append. tags[i] belongs to the event with the number tagged[i].
create function event_append_tagged(append_id text, of_type text, of_id text, wanted bigint, ids text[],
        sources text[], types text[], dataschemas text[], times timestamptz[], correlations text[], causations text[],
        texts text[], tags text[], tagged integer[], OUT version bigint, OUT conflict boolean)
    returns record
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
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

-- Returns the position of the newest event below which no event can appear any more. Only open transactions that append
-- events delay it.
--
-- It reads the last drawn position first, and the locks second. A transaction that drew a position up to the last one
-- then has a lock below its position, or has ended. The result is a committed event, because a server that has this
-- event never draws its position again.
--
-- The exception is a position at which versions halt for a switch. One version has stored it, and the other must reach
-- it even if it has no event, such as an archived one.
create function event_horizon()
    returns bigint
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set jit = off
as $$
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

-- Returns events of some types and one shard, by position. It reads each type from its own part of the index, so other
-- events cost nothing. Each shard gets the erasures, because it may have written data of the person.
--
-- The comparison of both columns at once keeps the planner from using the index on positions. With that index, it would
-- read nearly all events to find a rare type.
create function event_next(types text[], after bigint, up_to bigint, shard integer, shards integer, row_limit integer)
    returns SETOF event
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
begin
    return query
    select e.* from unnest(types) wanted (type)
     cross join lateral (select o.* from event o
                          where (o.type, o.position) > (wanted.type, after) and (o.type, o.position) <= (wanted.type, up_to)
                            and (event_shard(o.stream_type, o.stream_id, shards) = shard or o.type = 'tidings.person-erased')
                          order by o.type, o.position limit row_limit) e
     order by e.position limit row_limit;
end $$;

-- Returns the events of a stream by version.
create function event_read(of_type text, of_id text, after bigint, row_limit integer)
    returns SETOF event
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
begin
    return query
    select e.* from event e
     where e.stream_type = of_type and e.stream_id = of_id and e.version > after
     order by e.stream_type, e.stream_id, e.version limit row_limit;
end $$;

-- Returns events that have all tags of an item, by position. tags[i] belongs to items[i].
--
-- The locks come first. The query is a statement of its own, so it sees the events of all transactions for which it has
-- waited. This does not work in a transaction with one snapshot for all statements.
create function event_read_tagged(types text[], tags text[], items integer[], after bigint, row_limit integer)
    returns SETOF event
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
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

-- Returns the shard of a stream. PostgreSQL uses this hash for its own partitions, so later versions keep it.
create function event_shard(of_type text, of_id text, shards integer)
    returns integer
    language sql immutable
as $$
    select case when shards = 1 then 0 else ((hashtextextended(of_type || '/' || of_id, 0) & 2147483647) % shards)::int end
$$;

-- Locks tags until the transaction ends: exclusively for a decision, and shared for an append. Tags share 1,024 locks,
-- because PostgreSQL has room for only some thousands. The order of the locks prevents deadlocks.
create function event_tag_lock(tags text[], alone boolean)
    returns void
    language plpgsql
    set search_path = tidings
as $$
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
