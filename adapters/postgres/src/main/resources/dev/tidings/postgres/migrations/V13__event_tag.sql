-- Tags of events, and stored states of long streams.

-- One row for each tag of an event. A consistency boundary finds its events by tag.
create table event_tag (
    tag      text   not null,
    position bigint not null,
    type     text   not null,
    primary key (tag, position)
);

-- The last stored state of each stream. Another shape means that the application can no longer read it.
create table event_state (
    stream_type text   not null,
    stream_id   text   not null,
    version     bigint not null,
    shape       text   not null,
    state       text   not null,
    primary key (stream_type, stream_id)
);

-- Locks tags until the transaction ends: exclusively for a decision, and shared for an append. Tags share 1,024 locks,
-- because PostgreSQL has room for only some thousands. The order of the locks prevents deadlocks.
create function event_tag_lock(tags text[], alone boolean) returns void
    language plpgsql volatile set search_path from current as $$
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

-- Appends events with tags, otherwise as event_append. tags[i] belongs to the event with the number tagged[i].
create function event_append_tagged(
    append_id text, of_type text, of_id text, wanted bigint, ids text[], sources text[], types text[], dataschemas text[],
    times timestamptz[], correlations text[], causations text[], texts text[], tags text[], tagged int[],
    out version bigint, out conflict boolean)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
#variable_conflict use_column
begin
    perform event_tag_lock(tags, false);
    select a.version, a.conflict into version, conflict
      from event_append(append_id, of_type, of_id, wanted, ids, sources, types, dataschemas, times, correlations, causations, texts) a;
    if conflict then return; end if;
    -- A repeated append has other ids, and changes nothing.
    insert into event_tag (tag, position, type)
    select t.tag, e.position, e.type
      from unnest(tags, tagged) t (tag, number)
      join event e on e.stream_type = of_type and e.stream_id = of_id
                  and e.version = event_append_tagged.version - cardinality(ids) + t.number
                  and e.id = ids[t.number]
        on conflict do nothing;
end $$;

-- Returns events that have all tags of an item, by position. tags[i] belongs to items[i].
--
-- The locks come first. The query is a statement of its own, so it sees the events of all transactions for which it has
-- waited. This does not work in a transaction with one snapshot for all statements.
create function event_read_tagged(types text[], tags text[], items int[], after bigint, row_limit int) returns setof event
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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
    -- "offset 0" keeps the planner from reading a whole table in order, which is cheap only while the table is small.
    return query
    select e.*
      from (select distinct t.position
              from unnest(first_tags, first_items) first (tag, item)
             cross join lateral (select position from event_tag
                                  where tag = first.tag and position > after and type = any(types) offset 0) t
             where not exists (select from unnest(tags, items) other (tag, item)
                                where other.item = first.item
                                  and not exists (select from event_tag o where o.tag = other.tag and o.position = t.position))
             order by t.position limit row_limit) found
     cross join lateral (select * from event where position = found.position offset 0) e
     order by found.position;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 13';
