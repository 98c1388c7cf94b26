-- Keeps the order at the start of a binding (ADR 56). This migration is a part of the one stop.

-- The subjects whose events have gone on without a predecessor from before the start of its binding.
create table queue_passed (
    queue     text not null,
    subject   text not null,
    publisher text not null,
    -- That of the newest such event.
    stamp     bigint not null,
    passed_on date not null default current_date,
    primary key (queue, subject, publisher)
);

-- Finds old rows to delete.
create index queue_passed_on on queue_passed (passed_on);

-- Notes that an event goes on without such a predecessor. Returns false instead if the starts of the queue are no longer
-- those that the caller has judged by. The commit of the event's effect makes the note durable.
create function queue_pass(of_queue text, of_subject text, of_publisher text, its_stamp bigint, known_oldest bigint[])
    returns boolean
    language plpgsql
    set search_path from current set enable_seqscan = off set jit = off
as $$
begin
    perform set_config('synchronous_commit', 'off', true), lock_subject(of_queue, of_subject);
    if array(select s.oldest from queue_start s where s.queue = of_queue order by 1) <> known_oldest then
        return false;
    end if;
    -- A stored message may be that predecessor, and then holds the event up.
    insert into queue_passed as p (queue, subject, publisher, stamp)
    select of_queue, of_subject, of_publisher, its_stamp where unhandled_before(of_queue, of_subject, of_publisher, its_stamp, 0) is null
        on conflict (queue, subject, publisher) do update set stamp = greatest(p.stamp, its_stamp), passed_on = current_date;
    return true;
end $$;

-- Returns whether a newer event has gone on without this one, unless a person has replayed this one since. The caller has
-- moved the start back before. So with the lock, queue_pass has either ended, or will refuse.
create function queue_is_overtaken(of_queue text, of_subject text, of_publisher text, its_stamp bigint, its_id text)
    returns boolean
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
begin
    perform lock_subject(of_queue, of_subject);
    return exists (select from queue_passed p
                    where p.queue = of_queue and p.subject = of_subject and p.publisher = of_publisher and p.stamp > its_stamp)
       and not exists (select from unhandled u
                        where u.queue = of_queue and u.source = of_publisher and u.message_id = its_id and u.replays > 0);
end $$;

-- Deletes up to 10,000 notes that are older than the links. Returns their number.
create function queue_passed_forget()
    returns integer
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    deleted int;
begin
    delete from queue_passed where ctid = any(array(
        select p.ctid from queue_passed p where p.passed_on < current_date - 8 limit 10000 for update skip locked));
    get diagnostics deleted = row_count;
    return deleted;
end $$;

-- Tells the other instances of a queue of bindings that the broker is about to get. Such a row has the start 0, and no
-- event is owed yet. Returns whether it has added one.
create function queue_announce(of_queue text, exchanges text[], patterns text[])
    returns boolean
    language plpgsql
    set search_path from current set enable_seqscan = off set jit = off
as $$
begin
    if queue_has_one_instance(of_queue) or not exists (select from queue_start s where s.queue = of_queue) then
        return false;
    end if;
    perform pg_advisory_xact_lock(hashtext('queue_start'::regclass::oid::text), hashtext(of_queue));
    insert into queue_start select of_queue, b.exchange, b.pattern, 0, 9223372036854775807 from unnest(exchanges, patterns) b (exchange, pattern)
        on conflict do nothing;
    return found;
end $$;

-- Records the bindings of an instance, and forgets those that no running instance has. A new queue that may get events
-- without a link has one reader until it knows better. "doubted" is null if its instances never take turns.
create or replace function queue_begin(of_queue text, exchanges text[], patterns text[], doubted text[])
    returns void
    language plpgsql
    set search_path from current set jit = off
as $$
declare
    by_now constant bigint := (extract(epoch from clock_timestamp()) * 1000000)::bigint;
begin
    perform pg_advisory_xact_lock(hashtext('queue_start'::regclass::oid::text), hashtext(of_queue));
    delete from queue_holder h where h.queue = of_queue and h.expires_at < now();
    delete from queue_start s
     where s.queue = of_queue and (s.exchange, s.pattern) not in (select * from unnest(exchanges, patterns)
                                                                 union select * from queue_used_bindings(of_queue));
    insert into queue_start as s select distinct of_queue, b.exchange, b.pattern, by_now, by_now from unnest(exchanges, patterns) b (exchange, pattern)
        on conflict (queue, exchange, pattern) do update set since = by_now, oldest = least(s.oldest, by_now) where s.since = 0;
    insert into queue_turn (queue, unproven) select of_queue, doubted where doubted is not null on conflict do nothing;
end $$;

create or replace function store_last_migration() returns int language sql immutable as 'select 36';

-- A role has the same rights on the new objects as on their like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on queue_passed to %s', a.privilege_type,
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'unhandled'::regclass
        union all
        select format('grant execute on function queue_pass, queue_is_overtaken, queue_passed_forget, queue_announce to %s',
                      a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'unhandled_settle(bigint, bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
