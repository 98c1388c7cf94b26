-- Gives each tenant its own sagas, and records the definitions from which the event store derives its data. This
-- migration is a part of the one stop.

lock table saga, event_projection, event_definition, event_state in access exclusive mode;

-- The tenant is empty if all tenants share the key. The hash is that of the first state, or 0 if it is unknown.
alter table saga add column tenant text not null default '', add column state_hash bigint not null default 0,
    drop constraint saga_name_key_key;

-- The context has its values as a URL does.
update saga s
   set tenant = (select convert_from(string_agg(case when length(part[1]) = 3 then decode(substr(part[1], 2), 'hex')
                                                     else convert_to(replace(part[1], '+', ' '), 'UTF8') end,
                                                '' order by number), 'UTF8')
                   from regexp_matches(substring('&' || s.context from '&tenant=([^&]+)'), '%[0-9A-F]{2}|.', 'g')
                        with ordinality r (part, number))
 where '&' || s.context ~ '&tenant=[^&]';

alter table saga add unique (name, key, tenant);

-- Returns a saga that has taken a key. One without a tenant takes it from all tenants, and the other way round.
create function saga_begun(of_name text, of_key text, of_tenant text)
returns table (id uuid, status text, event_id text, state_hash bigint)
language plpgsql stable set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
    return query
    select s.id, s.status, (select t.cause_id from saga_transition t where t.saga = s.id order by t.revision limit 1),
           s.state_hash
      from saga s where s.name = of_name and s.key = of_key and (of_tenant = '' or s.tenant in ('', of_tenant))
     limit 1;
end $$;

drop function saga_begin;

-- Stores a new saga, with a first line in its log if there is a cause. Returns false if saga_begun finds another one.
-- Two copies of a start event may also conflict on a stable id.
create function saga_begin(new_id uuid, new_name text, new_version int, new_key text, new_status text, new_reason text,
    new_state jsonb, new_progress jsonb, new_due timestamptz, new_correlation text, cause text, cause_id text, steps text,
    new_context text, new_tenant text, new_state_hash bigint)
returns boolean
language plpgsql set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id, context, tenant,
                      state_hash)
    select new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation,
           new_context, new_tenant, new_state_hash
     where not exists (select from saga s where s.name = new_name and s.key = new_key and '' in (s.tenant, new_tenant))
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

-- A hash of what evolve has made of some events, and the versions of these.
alter table event_state add column probe text not null default '';

-- How far the stored events of a type have the tags of its marked components.
create table event_tagging (
    type     text not null,
    marks    text not null,
    position bigint not null default 0,
    since    timestamptz not null default now(),
    -- Whether events without these tags may follow the position.
    is_open  boolean not null,
    primary key (type, marks)
);

-- How far the projection had come when it got the definition.
alter table event_definition add column position bigint not null default 0;

alter table event_projection add column former_names text[] not null default '{}';

create or replace function event_projection_define(of_name text, of_types text[]) returns void
language plpgsql set search_path from current as $$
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

-- Registers a projection, and returns its number of shards. The advisory lock prevents two live versions of a family.
-- A former name gets no rows, because it would apply each event again.
create or replace function event_projection_register(of_name text, of_family text, of_shards int, is_first boolean,
    starts_now boolean, of_views text[], of_tables text[]) returns int
language plpgsql set search_path from current as $$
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
create function event_projection_rename(of_family text, to_family text) returns void
language plpgsql set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan as $$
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

create or replace function store_last_migration() returns int language sql immutable as 'select 39';

-- A role has the same rights on the new objects as on their like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on event_tagging to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'event_state'::regclass
        union all
        select format('grant execute on function saga_begin, saga_begun, event_projection_rename to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'unhandled_settle(bigint, bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
