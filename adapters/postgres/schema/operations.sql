-- Troubles, the history of messages, bulk jobs and the audit trail.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- The troubles that only an instance knows, such as an open circuit breaker. An instance has a row only while it has
-- such troubles, and renews it every few seconds. Each write also deletes the expired rows of other instances.
create table instance_trouble (
    instance   text not null,
    -- The arrays have one element for each trouble. Ages are in milliseconds.
    codes      text[] not null,
    names      text[] not null,
    counts     bigint[] not null,
    ages       bigint[] not null,
    reasons    text[] not null,
    expires_at timestamptz not null,
    PRIMARY KEY (instance)
) with (
    fillfactor = 50
);

-- One partition for each day (UTC), used again after eight days. Truncating a partition is cheap for any number of
-- rows.
create table message_history (
    -- Days since 1970, modulo eight.
    day            smallint not null,
    at             timestamptz not null,
    message_id     text not null,
    correlation_id text,
    causation_id   text,
    type           text,
    subject        text,
    event          text not null,
    -- Exchange and routing key, or a queue.
    place          text not null,
    attempt        integer not null,
    detail         text
) partition by LIST (day);

CREATE INDEX message_history_correlation ON ONLY message_history (correlation_id);

-- People search by any of these three.
CREATE INDEX message_history_id ON ONLY message_history (message_id);

CREATE INDEX message_history_subject ON ONLY message_history (subject) WHERE subject IS NOT NULL;

create table message_history_0 partition of message_history FOR VALUES IN ('0');

create table message_history_1 partition of message_history FOR VALUES IN ('1');

create table message_history_2 partition of message_history FOR VALUES IN ('2');

create table message_history_3 partition of message_history FOR VALUES IN ('3');

create table message_history_4 partition of message_history FOR VALUES IN ('4');

create table message_history_5 partition of message_history FOR VALUES IN ('5');

create table message_history_6 partition of message_history FOR VALUES IN ('6');

create table message_history_7 partition of message_history FOR VALUES IN ('7');

-- A row commits with the change that it records. It holds no body of a message. The key begins with the time, so the
-- trails of several services merge, and a sequence that is behind after a move of the database does no harm.
create table operator_audit (
    id    bigint not null generated always as identity,
    at    timestamptz not null default clock_timestamp(),
    who   text not null,
    what  text not null,
    about text not null,
    why   text not null,
    -- A job raises the count of its row with each step.
    count bigint not null,
    job   uuid,
    PRIMARY KEY (at, id)
);

CREATE INDEX operator_audit_job ON operator_audit (job) WHERE job IS NOT NULL;

CREATE INDEX operator_audit_what ON operator_audit (what, at, id);

CREATE INDEX operator_audit_who ON operator_audit (who, at, id);

-- A replay or a discard of many dead letters. Each step locks this row, and commits its progress with its change.
create table operator_job (
    id              uuid not null,
    verb            text not null,
    -- COUNTING: collects its letters. COUNTED: waits for a person's consent. STOPPED: a person may continue it.
    state           text not null,
    -- True if a command of the command line runs the steps. The job then ends with that command.
    attended        boolean not null,
    -- The selection, in words and as conditions. Null is no condition.
    about           text not null,
    ids             bigint[],
    queue           text,
    type            text,
    subject         text,
    reason          text,
    exception       text,
    older_than_ms   bigint,
    younger_than_ms bigint,
    -- The job leaves alone each letter that has failed after this time. Ages count from it.
    as_of           timestamptz not null default clock_timestamp(),
    -- The last id that the count has looked at, and what it has found.
    counted_to      bigint not null default 0,
    total           bigint not null default 0,
    queues          text[] not null default '{}'::text[],
    who             text not null,
    why             text not null default ''::text,
    per_second      integer not null,
    stop_above      double precision not null,
    -- Places in the set. The job has passed the letters before taken; those before settled have an outcome.
    taken           bigint not null default 0,
    settled         bigint not null default 0,
    changed         bigint not null default 0,
    failed          bigint not null default 0,
    -- The value in unhandled.replay. A job that continues begins a new run, and only that run can stop it again.
    run             uuid not null default gen_random_uuid(),
    changed_before  bigint not null default 0,
    failed_before   bigint not null default 0,
    on_trial        boolean not null default true,
    -- The replayed letter for whose outcome the job waits.
    waits_for       bigint,
    -- The reason of a stop; the last error of a step; the number of steps that have failed in a row.
    stop            text,
    error           text,
    errors          integer not null default 0,
    started_at      timestamptz,
    run_at          timestamptz,
    moved_at        timestamptz not null default clock_timestamp(),
    due_at          timestamptz not null default clock_timestamp(),
    PRIMARY KEY (id),
    CHECK (state = ANY (ARRAY['COUNTING'::text, 'COUNTED'::text, 'RUNNING'::text, 'STOPPED'::text, 'DONE'::text,
        'CANCELLED'::text])),
    CHECK (verb = ANY (ARRAY['REPLAY'::text, 'DISCARD'::text]))
) with (
    fillfactor = 50
);

CREATE INDEX operator_job_active ON operator_job (id) WHERE (state = ANY (ARRAY['COUNTING'::text,
        'RUNNING'::text])) AND NOT attended;

CREATE INDEX operator_job_started ON operator_job (started_at, id) WHERE started_at IS NOT NULL;

-- Only the first and the last step of a job change a column of these indexes.
CREATE INDEX operator_job_unfinished ON operator_job (started_at, id) WHERE state = ANY (ARRAY['RUNNING'::text,
        'STOPPED'::text]);

-- The frozen set of a job: ids of unhandled in rising order, some thousands in a row. place is that of the first id.
create table operator_job_letters (
    job   uuid not null,
    place bigint not null,
    ids   bigint[] not null,
    PRIMARY KEY (job, place),
    FOREIGN KEY (job) REFERENCES operator_job(id) ON DELETE CASCADE
);

-- Notes of consoles for each other: the latest repair, a request for an audit, and the digests of shared logins. A
-- console deletes the expired rows when it writes one.
create table operator_note (
    key        text not null,
    value      text not null,
    written_at timestamptz not null default clock_timestamp(),
    expires_at timestamptz not null,
    PRIMARY KEY (key)
);

-- Returns the backlog of each place: the number of rows, up to a bound, and the age of the oldest one in milliseconds.
-- Names of queues and sagas come from indexes, one look-up each, so the cost does not grow with the tables. A failed
-- message has waited since its publication, or since its arrival if its publisher gave no time ('epoch').
create function backlogs(bound integer)
    returns TABLE(place text, name text, rows bigint, waited bigint)
    language sql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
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

-- Empties tomorrow's partition, whose rows are a week old. Returns false if the lock is not available in time.
create function message_history_forget(wait_ms integer DEFAULT 100)
    returns boolean
    language plpgsql security definer
    set search_path = tidings, pg_temp
as $$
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
revoke all on function message_history_forget(integer) from public;

-- Deletes some old rows, and returns their number: counts that nobody has confirmed after an hour, jobs after 90 days
-- without a step, and the audit trail after 400 days.
create function operations_forget()
    returns integer
    language plpgsql
    set search_path = tidings set jit = off
as $$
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

-- Returns the entries of the catalogue (TroubleKind) that the tables show. Each part reads at most "bound" rows for
-- each queue, saga or projection. "waited" is in milliseconds, and null if the entry is not about lateness.
create function troubles(bound integer)
    returns TABLE(code text, name text, rows bigint, waited bigint, why text, subjects bigint)
    language sql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set enable_sort = off
as $$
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
    -- Each subject and publisher with waiting messages, and the state of the first message that holds them up.
    chains as (
        select w.queue, w.rows, w.since,
               f.state as first, f.is_stranded
          from (select b.queue, u.subject, u.publisher, count(*) as rows, min(u.since) as since
                  from blocked b
                 cross join lateral (select subject, publisher, least(nullif(time, 'epoch'), came_at) as since from unhandled
                                      where state = 'BEHIND' and queue = b.queue order by subject, publisher limit bound) u
                 group by b.queue, u.subject, u.publisher) w
         cross join lateral unhandled_first(w.queue, w.subject, w.publisher) f),
    -- A retry is stuck if it is overdue and no earlier message of its subject holds it back.
    stuck (queue, is_suspect, since) as (
        select r.queue, s.is_suspect, u.due_at
          from retrying r cross join (values (false), (true)) s (is_suspect)
         cross join lateral (select id, subject, publisher, stamp, blocks, due_at from unhandled
                              where state = 'RETRY' and queue = r.queue and (attempts > ended) = s.is_suspect
                                and due_at < now() - interval '1 minute' order by due_at limit bound) u
         where not u.blocks or unhandled_before(r.queue, u.subject, u.publisher, u.stamp, u.id) is null
        union all
        select queue, false, null from chains where is_stranded),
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
