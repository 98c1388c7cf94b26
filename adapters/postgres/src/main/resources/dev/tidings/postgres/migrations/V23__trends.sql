-- Running instances, and their counts over time. Only operators read them.

-- One row for each instance. It stays for a day after the last report, so that a repeated report is recognised.
create table service_instance (
    -- Its name in outbox_relay.
    name                text        primary key,
    source              text        not null,
    host                text,
    tidings_version     text,
    application_version text,
    queues              text[]      not null,
    -- The number of its last report.
    report              bigint      not null,
    is_stopped          boolean     not null,
    started_at          timestamptz not null default now(),
    seen_at             timestamptz not null default now()
);

-- The sums of all instances for one queue in one bucket of time. Without a row, the figures are unknown.
create table service_trend (
    -- The length of the bucket: 1, 30 or 180.
    minutes    int         not null,
    since      timestamptz not null,
    -- Empty for all queues together.
    queue      text        not null,
    handled    bigint      not null,
    -- Failed attempts.
    failed     bigint      not null,
    -- New dead letters.
    parked     bigint      not null,
    -- The greatest age of a waiting message; null if it is unknown.
    oldest_ms  bigint,
    -- True if an instance ran that does not report, such as one of an earlier release.
    is_partial boolean     not null,
    primary key (minutes, since, queue)
) with (fillfactor = 70);

-- Adds the measurements of an instance, unless it has sent this report before. Each measurement has ago_ms, and under
-- "queues" the figures by queue. The figures of the instance's other queues are zero.
create function service_report(of_instance jsonb, measurements jsonb) returns void
    language plpgsql set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off
    set jit = off set plan_cache_mode = force_generic_plan set lock_timeout = '5s' as $$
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

-- Roles that got their rights by "grant on all tables" have none on new tables. So each role gets the rights on the
-- new tables that it has on service_publication.
do $$
declare
    statement text;
begin
    for statement in
        select distinct format('grant %s on service_instance, service_trend to %s', a.privilege_type,
                               case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'service_publication'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function service_report to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 23';
