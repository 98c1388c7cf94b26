-- The number for an autoscaler, and the notes that the replicas of a console share.

-- Notes of consoles for each other: the latest repair, a request for an audit, and the digests of shared logins. A
-- console deletes the expired rows when it writes one.
create table operator_note (
    key        text primary key,
    value      text not null,
    written_at timestamptz not null default clock_timestamp(),
    expires_at timestamptz not null
);

-- Returns how much work the service could do now, whether or not it runs. Autoscalers call this function, so its name,
-- its argument and its meaning stay. It counts up to 10,000 of each kind, and leaves out the work that waits for a
-- person or for a later time.
--
-- queue_schema has the service's queues, if they are in PostgreSQL. Null leaves the queues out.
create function work_due(queue_schema text default 'tidings_broker') returns bigint language plpgsql stable
    set search_path from current set enable_seqscan = off set jit = off as $$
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
end $$;

-- Each role gets the rights that it has on the outbox, and may call the function if it may call the others.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on operator_note to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'outbox'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function work_due to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 32';
