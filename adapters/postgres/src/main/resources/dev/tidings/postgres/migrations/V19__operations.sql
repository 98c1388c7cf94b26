-- What operators do, and what services tell them about themselves.

-- A row commits with the change that it records. It holds no body of a message. The key begins with the time, so the
-- trails of several services merge, and a sequence that is behind after a move of the database does no harm.
create table operator_audit (
    id    bigint      generated always as identity,
    at    timestamptz not null default clock_timestamp(),
    who   text        not null,
    what  text        not null,
    about text        not null,
    why   text        not null,
    -- A job raises the count of its row with each step.
    count bigint      not null,
    job   uuid,
    primary key (at, id)
);

create index operator_audit_who on operator_audit (who, at, id);
create index operator_audit_what on operator_audit (what, at, id);
create index operator_audit_job on operator_audit (job) where job is not null;

-- A replay or a discard of many dead letters. Each step locks this row, and commits its progress with its change.
create table operator_job (
    id             uuid        primary key,
    verb           text        not null check (verb in ('REPLAY', 'DISCARD')),
    -- COUNTING: collects its letters. COUNTED: waits for a person's consent. STOPPED: a person may continue it.
    state          text        not null check (state in ('COUNTING', 'COUNTED', 'RUNNING', 'STOPPED', 'DONE', 'CANCELLED')),
    -- True if a command of the command line runs the steps. The job then ends with that command.
    attended       boolean     not null,
    -- The selection, in words and as conditions. Null is no condition.
    about          text        not null,
    ids            bigint[],
    queue          text,
    type           text,
    subject        text,
    reason         text,
    exception      text,
    older_than_ms  bigint,
    younger_than_ms bigint,
    -- The job leaves alone each letter that has failed after this time. Ages count from it.
    as_of          timestamptz not null default clock_timestamp(),
    -- The last id that the count has looked at, and what it has found.
    counted_to     bigint      not null default 0,
    total          bigint      not null default 0,
    queues         text[]      not null default '{}',
    who            text        not null,
    why            text        not null default '',
    per_second     int         not null,
    stop_above     float8      not null,
    -- Places in the set. The job has passed the letters before taken; those before settled have an outcome.
    taken          bigint      not null default 0,
    settled        bigint      not null default 0,
    changed        bigint      not null default 0,
    failed         bigint      not null default 0,
    -- The value in unhandled.replay. A job that continues begins a new run, and only that run can stop it again.
    run            uuid        not null default gen_random_uuid(),
    changed_before bigint      not null default 0,
    failed_before  bigint      not null default 0,
    on_trial       boolean     not null default true,
    -- The replayed letter for whose outcome the job waits.
    waits_for      bigint,
    -- The reason of a stop; the last error of a step; the number of steps that have failed in a row.
    stop           text,
    error          text,
    errors         int         not null default 0,
    started_at     timestamptz,
    run_at         timestamptz,
    moved_at       timestamptz not null default clock_timestamp(),
    due_at         timestamptz not null default clock_timestamp()
) with (fillfactor = 50);

-- Only the first and the last step of a job change a column of these indexes.
create index operator_job_unfinished on operator_job (started_at, id) where state in ('RUNNING', 'STOPPED');
create index operator_job_active on operator_job (id) where state in ('COUNTING', 'RUNNING') and not attended;
create index operator_job_started on operator_job (started_at, id) where started_at is not null;

-- The frozen set of a job: ids of unhandled in rising order, some thousands in a row. place is that of the first id.
create table operator_job_letters (
    job   uuid     not null references operator_job on delete cascade,
    place bigint   not null,
    ids   bigint[] not null,
    primary key (job, place)
);

-- Deletes some old rows, and returns their number: counts that nobody has confirmed after an hour, jobs after 90 days
-- without a step, and the audit trail after 400 days.
create function operations_forget() returns int
    language plpgsql volatile set search_path from current set jit = off as $$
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

-- What the services of this schema consist of. Each running instance writes its rows at its start and renews seen_at
-- every minute, so the rows of all versions stand side by side. A running instance deletes rows that nobody has renewed
-- for 30 days. A lasting queue stays, with its last bindings, until a person retires it: it still gets messages.

create table service_queue (
    source     text        not null,
    queue      text        not null,
    -- The saga whose start events or replies the queue holds.
    saga       text,
    -- False for a broadcast: each instance has a temporary queue, whose name begins with this one.
    is_lasting boolean     not null,
    seen_at    timestamptz not null default clock_timestamp(),
    primary key (source, queue)
);

-- The messages that a queue gets. The type is empty for a pattern; exchange and routing key are empty for a reply.
create table service_binding (
    source      text        not null,
    queue       text        not null,
    type        text        not null,
    exchange    text        not null,
    routing_key text        not null,
    seen_at     timestamptz not null default clock_timestamp(),
    primary key (source, queue, type, exchange, routing_key)
);

create table service_publication (
    source      text        not null,
    type        text        not null,
    -- event, command or reply. A reply has neither exchange nor routing key.
    kind        text        not null,
    exchange    text        not null,
    routing_key text        not null,
    -- Whether an instance has published the type. Otherwise the service only declares it.
    is_observed boolean     not null,
    seen_at     timestamptz not null default clock_timestamp(),
    primary key (source, type)
);

create table service_saga_step (
    saga           text        not null,
    version        int         not null,
    -- The order of the definition, from 0.
    position       int         not null,
    step           text        not null,
    -- The length of the longest chain of steps before this one. Steps of one stage can run at the same time.
    stage          int         not null,
    -- The types of the commands. A local step has neither.
    command        text,
    compensation   text,
    is_conditional boolean     not null,
    seen_at        timestamptz not null default clock_timestamp(),
    primary key (saga, version, position)
);

-- The troubles that only an instance knows, such as an open circuit breaker. An instance has a row only while it has
-- such troubles, and renews it every few seconds. Each write also deletes the expired rows of other instances.
create table instance_trouble (
    instance   text        primary key,
    -- The arrays have one element for each trouble. Ages are in milliseconds.
    codes      text[]      not null,
    names      text[]      not null,
    counts     bigint[]    not null,
    ages       bigint[]    not null,
    reasons    text[]      not null,
    expires_at timestamptz not null
) with (fillfactor = 50);

-- Counts only the events that a projection handles, and that their shard has not reached. Without a definition, all
-- events count. event_next explains the comparison of two columns.
create or replace function event_backlogs(bound int) returns table (name text, rows bigint, waited bigint)
    language sql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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

-- Returns the entries of the catalogue (TroubleKind) that the tables show. Each part reads at most "bound" rows for
-- each queue, saga or projection. "waited" is in milliseconds, and null if the entry is not about lateness.
create function troubles(bound int)
    returns table (code text, name text, rows bigint, waited bigint, why text, subjects bigint)
    language sql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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

-- Roles that got their rights by "grant on all tables" have none on new tables. So that their commands keep working, a
-- role that may read unhandled may read the new tables, and one that may change it may change them. A role that may
-- change anything on a person's behalf may add to the audit trail, and one that may retire a queue may delete its record.
do $$
declare
    new_tables constant text := 'operator_audit, operator_job, operator_job_letters, instance_trouble, '
                                'service_queue, service_binding, service_publication, service_saga_step';
    new_functions constant text := 'operations_forget, troubles';
    statement text;
begin
    for statement in
        select distinct format(needed.statement, new_tables,
                               case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a,
               lateral (select case
                   when c.relname = 'unhandled' and a.privilege_type = 'SELECT' then 'grant select on %1$s to %2$s'
                   when a.privilege_type not in ('INSERT', 'UPDATE', 'DELETE') then null
                   when c.relname = 'unhandled' then 'grant insert, update, delete on %1$s to %2$s'
                   else 'grant insert on operator_audit to %2$s' end) needed (statement)
         where c.oid = any(array['unhandled', 'saga', 'subscription_pause', 'event_projection', 'event_parked',
                                 'personal_key', 'announcement', 'outbox', 'scheduled']::regclass[])
           and a.grantee <> quote_ident(current_user)::regrole and needed.statement is not null
        union
        select format('grant select, delete on service_queue, service_binding to %s',
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'announcement'::regclass and a.privilege_type = 'DELETE'
        union
        select format('grant execute on function %s to %s', new_functions, a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'unhandled_purge(bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 19';
