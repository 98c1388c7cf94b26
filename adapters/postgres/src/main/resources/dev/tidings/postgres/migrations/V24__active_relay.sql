-- True while this relay asks all relays to share the lanes, because it is behind. Relays of earlier releases always
-- share, and get the default. While no running relay asks, the owner of lane 0 holds all lanes.
alter table outbox_relay add column shares boolean not null default true;

-- Returns where an instance may have work within a time, so that its idle loops share one query. Rows that are due
-- before from_due are skipped, as in unhandled_due_queues.
--
-- A search of the outbox crosses the deleted rows that an old snapshot keeps. If they are many, it answers true instead.
create function store_due_work(
    of_queues text[], from_due timestamptz, within_ms bigint, with_behind boolean, saga_names text[], saga_versions int[])
    returns table (looked_at timestamptz, queues text[], has_sagas boolean, has_scheduled boolean, has_outbox boolean)
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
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

-- Roles that may call the other functions may call this one.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant execute on function store_due_work to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 24';
