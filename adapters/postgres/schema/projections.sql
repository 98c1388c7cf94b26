-- Projections of the event store.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- The types of events that a projection handles. The row with the highest number counts, so an old instance does not
-- skip events that only a newer version handles.
create table event_definition (
    projection text not null,
    number     integer not null,
    types      text[] not null,
    position   bigint not null default 0,
    PRIMARY KEY (projection, number)
);

-- Streams that a projection skips, because one of their events has failed.
create table event_parked (
    projection  text not null,
    shard       integer not null,
    stream_type text not null,
    stream_id   text not null,
    version     bigint not null,
    why         text not null,
    is_wanted   boolean not null,
    -- The type of the event, if the version that parked the stream has no handler for it.
    awaited     text,
    -- How many retries have begun since a person last requested one.
    retries     integer not null default 0,
    PRIMARY KEY (projection, shard, stream_type, stream_id)
);

-- How far each shard of a projection has come, and who works on it. Rows are never deleted, because an epoch must not
-- begin again.
create table event_projection (
    name         text not null,
    shard        integer not null,
    shards       integer not null,
    position     bigint not null default 0,
    owner        text,
    epoch        bigint not null default 0,
    expires_at   timestamptz not null default '-infinity'::timestamptz,
    -- The name that all versions share. Readers see the live version, and only its messages are published.
    family       text not null,
    is_live      boolean not null,
    is_retired   boolean not null default false,
    -- The tables that this version fills, and the views through which they are read.
    views        text[] not null,
    tables       text[] not null,
    -- While versions are compared, no batch goes beyond this position.
    halts_at     bigint,
    halts_until  timestamptz,
    -- After the death of an owner: the position of the event that the next one tries, and the number of attempts.
    attempted    bigint,
    attempts     integer not null default 0,
    former_names text[] not null default '{}'::text[],
    PRIMARY KEY (name, shard)
) with (
    fillfactor = 50
);

-- The running instances of a projection, with the types that they handle. Instances that handle all types of the newest
-- definition share its shards. Without such an instance, the others do.
create table event_projector (
    projection text not null,
    owner      text not null,
    expires_at timestamptz not null,
    types      text[] not null,
    PRIMARY KEY (projection, owner)
);

-- Counts only the events that a projection handles, and that their shard has not reached. Without a definition, all
-- events count. event_next explains the comparison of two columns.
create function event_backlogs(bound integer)
    returns TABLE(name text, rows bigint, waited bigint)
    language sql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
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

-- Gives a shard to an owner, or extends its lease; a lease of zero ends it. No row if another owner has it. An owner
-- that does not give its lease back in time counts as dead. Does not wait for a batch or a comparison.
--
-- Each instance finds its shards from the sorted names of all owners. An owner whose lease has ended gets a new epoch,
-- because another one may have worked meanwhile.
create function event_projection_claim(of_name text, of_shard integer, by_owner text, of_types text[], lease interval)
    returns TABLE(epoch bigint, "position" bigint, has_owner_died boolean, definition integer, types text[])
    language plpgsql
    set search_path = tidings
as $$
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

-- Stores the types that a projection handles. A known definition becomes the newest again only if it adds types and no
-- running instance has it. Otherwise an old instance has restarted. The loop checks again under a lock.
create function event_projection_define(of_name text, of_types text[])
    returns void
    language plpgsql
    set search_path = tidings
as $$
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
    insert into event_definition (projection, number, types, position)
    select of_name, coalesce(max(d.number), 0) + 1, of_types,
           (select coalesce(max(p.position), 0) from event_projection p where p.name = of_name)
      from event_definition d where d.projection = of_name
    on conflict do nothing;
end $$;

-- Locks a shard for a batch. No row if another owner has it, if a transaction or a comparison has locked it, or if the
-- projection has a newer definition. PostgreSQL ends the session if the client is silent for too long, and a statement
-- if it waits for a lock for too long. The lock timeout is below the statement timeout, so that the error names the
-- lock. Shorter limits of the server stay.
--
-- During a statement, PostgreSQL notices a closed connection only if it checks. Otherwise the statement of a process
-- that has ended would keep the shard.
create function event_projection_hold(of_name text, of_shard integer, of_epoch bigint, of_definition integer,
        silence interval)
    returns TABLE("position" bigint, is_live boolean, halts_at bigint)
    language plpgsql
    set search_path = tidings
as $$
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

-- Registers a projection, and returns its number of shards. The advisory lock prevents two live versions of a family.
-- A former name gets no rows, because it would apply each event again.
create function event_projection_register(of_name text, of_family text, of_shards integer, is_first boolean,
        starts_now boolean, of_views text[], of_tables text[])
    returns integer
    language plpgsql
    set search_path = tidings
as $$
declare
    known int;
begin
    perform pg_advisory_xact_lock(('event_projection'::regclass::oid::bigint & 2147483647)::int, hashtext(of_family));
    if exists (select from event_projection p where of_family = any(p.former_names)) then
        return of_shards;
    end if;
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

-- Gives all versions of a projection another name, unless that one has rows. It waits for running batches, and ends
-- their leases.
create function event_projection_rename(of_family text, to_family text)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    old_name text;
    new_name text;
begin
    perform pg_advisory_xact_lock(('event_projection'::regclass::oid::bigint & 2147483647)::int, h)
       from unnest(array[hashtext(of_family), hashtext(to_family)]) h order by h;
    if exists (select from event_projection p where p.family = to_family) then
        return;
    end if;
    for old_name in select distinct p.name from event_projection p where p.family = of_family order by 1 loop
        new_name := to_family || substr(old_name, length(of_family) + 1);
        update event_projection p
           set name = new_name, family = to_family, former_names = array_remove(p.former_names, to_family) || of_family,
               epoch = p.epoch + 1, expires_at = '-infinity'
         where p.name = old_name;
        update event_parked k set projection = new_name where k.projection = old_name;
        delete from event_definition d where d.projection = new_name;
        update event_definition d set projection = new_name where d.projection = old_name;
        delete from event_projector o where o.projection = old_name;
    end loop;
end $$;
