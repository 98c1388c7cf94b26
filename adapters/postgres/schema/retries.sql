-- Retries, dead letters, pauses and the order of queues.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- What each queue is owed, and its cursors into the archives of its publishers.
create table queue_cursor (
    queue            text not null,
    -- Random. A write counts only if the revision is still the one that it has read.
    revision         bigint not null,
    state            jsonb not null,
    -- The bindings that were removed since the last write: exchange and routing key, with a space between them.
    unbound          text[] not null default '{}'::text[],
    -- These three follow from the state.
    missing          bigint not null,
    saga             text,
    holds_saga_until timestamptz not null,
    PRIMARY KEY (queue)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- Instances that have held a delivery for long. It may be a predecessor, so its followers go on waiting.
create table queue_holder (
    queue      text not null,
    instance   text not null,
    since      timestamptz not null,
    expires_at timestamptz not null,
    PRIMARY KEY (queue, instance)
);

-- The subjects whose events have gone on without a predecessor from before the start of its binding.
create table queue_passed (
    queue     text not null,
    subject   text not null,
    publisher text not null,
    -- That of the newest such event.
    stamp     bigint not null,
    passed_on date not null default CURRENT_DATE,
    PRIMARY KEY (queue, subject, publisher)
);

-- Finds old rows to delete.
CREATE INDEX queue_passed_on ON queue_passed (passed_on);

-- How far each instance has read its queues. It renews its row every ten seconds.
create table queue_progress (
    instance text not null,
    queues   jsonb not null,
    seen_at  timestamptz not null default clock_timestamp(),
    PRIMARY KEY (instance)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- Since when a queue gets the events of a binding. It waits for no earlier predecessor. Both values are stamps.
create table queue_start (
    queue    text not null,
    exchange text not null,
    pattern  text not null,
    since    bigint not null,
    -- Lower than "since" if the queue has received an older event.
    oldest   bigint not null,
    PRIMARY KEY (queue, exchange, pattern)
);

-- Whether only one instance may read a queue, and which one.
create table queue_turn (
    queue        text not null,
    -- The exchanges that may bring events without a link. The first event with a link removes its exchange.
    unproven     text[] not null,
    -- Events without a link have come.
    needed_until timestamptz not null default '-infinity'::timestamptz,
    -- When a lease was last found ended without a release.
    lapsed_at    timestamptz not null default '-infinity'::timestamptz,
    -- When such an event last came while several instances read.
    shared_until timestamptz not null default '-infinity'::timestamptz,
    -- For each transport on which the queue is read, the instance that has the turn, and until when.
    holders      jsonb not null default '{}'::jsonb,
    PRIMARY KEY (queue)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

create table subscription_pause (
    queue text not null,
    why   text not null,
    since timestamptz not null default clock_timestamp(),
    PRIMARY KEY (queue)
);

-- Retries, dead letters, and messages that wait behind them. A message has at most one row for each queue.
create table unhandled (
    id                   bigint not null generated always as identity,
    queue                text not null,
    -- RETRY: is handled at due_at. BEHIND: waits for an earlier message of its subject. DEAD: waits for a person.
    -- DISCARDED: a person has given it up, and the row is a record.
    state                text not null,
    -- Source, message_id and time are null if the message cannot be read.
    source               text,
    message_id           text,
    time                 timestamptz,
    type                 text,
    subject              text,
    correlation_id       text,
    -- True if later messages of the subject wait for this one.
    blocks               boolean not null,
    -- True if this is known to be the first message of its subject. It stays the first, because ids of a subject rise.
    leads                boolean not null default false,
    -- The time of the next attempt; during an attempt, the end of its claim.
    due_at               timestamptz,
    -- A fencing token. It rises with each claim, and when a claimable row gets another state. An old token changes
    -- nothing.
    claim                bigint not null default 0,
    -- Attempts that have begun, and attempts that have ended. One that has not ended may have killed its process.
    attempts             integer not null,
    ended                integer not null,
    replays              integer not null default 0,
    -- The last replay by a person that included the message.
    replay               uuid,
    came_at              timestamptz not null default clock_timestamp(),
    first_failure        timestamptz,
    last_failure         timestamptz,
    reason               text,
    -- Since when the message has needed another version of the application. Null if the last failure had another cause.
    awaits_version_since timestamptz,
    detail               text,
    exception            text,
    stack                text,
    -- The message as it arrived.
    exchange             text not null,
    routing_key          text not null,
    properties           jsonb not null,
    body                 bytea storage external not null,
    -- The body after a person has edited it. The handler gets this one.
    edited_body          bytea,
    discarded_at         timestamptz,
    discard_reason       text,
    publisher            text not null default ''::text,
    stamp                bigint not null default 0,
    predecessor_id       text,
    waits_until          timestamptz,
    PRIMARY KEY (id),
    UNIQUE (queue, source, message_id),
    CHECK ((state = 'DISCARDED'::text) = (discarded_at IS NOT NULL AND discard_reason IS NOT NULL)),
    CHECK ((state = 'RETRY'::text) = (due_at IS NOT NULL)),
    CHECK (NOT blocks OR subject IS NOT NULL),
    CHECK (state = ANY (ARRAY['RETRY'::text, 'BEHIND'::text, 'DEAD'::text, 'DISCARDED'::text]))
) with (
    autovacuum_vacuum_scale_factor = 0.01,
    autovacuum_vacuum_threshold = 5000,
    autovacuum_vacuum_cost_delay = 0
);

-- Finds dead letters that a new version of the application may handle.
CREATE INDEX unhandled_awaits_version ON unhandled (queue, id)
        WHERE state = 'DEAD'::text AND awaits_version_since IS NOT NULL;

-- Finds the first waiting message of each subject and publisher.
CREATE INDEX unhandled_behind ON unhandled (queue, subject, publisher, stamp, id) WHERE state = 'BEHIND'::text;

-- Finds the first and the last message for which a subject waits.
CREATE INDEX unhandled_chain ON unhandled (queue, subject, stamp, id) WHERE blocks AND state <> 'DISCARDED'::text;

-- Lists dead letters.
CREATE INDEX unhandled_dead ON unhandled (id) WHERE state = 'DEAD'::text;

-- Finds old records to delete.
CREATE INDEX unhandled_discarded_at ON unhandled (discarded_at) WHERE state = 'DISCARDED'::text;

-- Lists discarded messages.
CREATE INDEX unhandled_discarded ON unhandled (id) WHERE state = 'DISCARDED'::text;

-- Finds due messages. Suspected poison messages have their own part of the index.
CREATE INDEX unhandled_due ON unhandled (queue, (attempts > ended), due_at) WHERE state = 'RETRY'::text;

-- Counts the messages of a replay that have failed again.
CREATE INDEX unhandled_failed_again ON unhandled (replay)
        WHERE replay IS NOT NULL AND (state = 'DEAD'::text OR ended > 0);

-- Finds recent failures, to retry them at once.
CREATE INDEX unhandled_failed ON unhandled (queue, last_failure, id) WHERE state = 'RETRY'::text;

-- Finds the messages that healing has fetched, and that have not failed.
CREATE INDEX unhandled_is_fetched ON unhandled (queue, state)
        WHERE reason IS NULL AND (properties #> '{headers,tidings-fetched}'::text[]) IS NOT NULL;

-- Finds events whose predecessor is overdue.
CREATE INDEX unhandled_waits_until ON unhandled (queue, waits_until)
        WHERE state = 'BEHIND'::text AND waits_until IS NOT NULL;

-- Locks a subject until the transaction ends. So nobody adds a waiting message while another transaction looks for one.
create function lock_subject(queue text, subject text)
    returns void
    language sql
    set search_path = tidings
as $$
    select pg_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

-- Tells the other instances of a queue of bindings that the broker is about to get. Such a row has the start 0, and no
-- event is owed yet. Returns whether it has added one.
create function queue_announce(of_queue text, exchanges text[], patterns text[])
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off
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
create function queue_begin(of_queue text, exchanges text[], patterns text[], doubted text[])
    returns void
    language plpgsql
    set search_path = tidings set jit = off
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

-- Returns whether that record shows that only one running instance has a queue.
create function queue_has_one_instance(of_queue text)
    returns boolean
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
begin
    return (select count(*) = 1 from service_running() r where of_queue = any(r.queues));
exception when insufficient_privilege then
    return false;
end $$;

-- Returns whether a newer event has gone on without this one, unless a person has replayed this one since. The caller has
-- moved the start back before. So with the lock, queue_pass has either ended, or will refuse.
create function queue_is_overtaken(of_queue text, of_subject text, of_publisher text, its_stamp bigint, its_id text)
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
begin
    perform lock_subject(of_queue, of_subject);
    return exists (select from queue_passed p
                    where p.queue = of_queue and p.subject = of_subject and p.publisher = of_publisher and p.stamp > its_stamp)
       and not exists (select from unhandled u
                        where u.queue = of_queue and u.source = of_publisher and u.message_id = its_id and u.replays > 0);
end $$;

-- Notes that an event goes on without such a predecessor. Returns false instead if the starts of the queue are no longer
-- those that the caller has judged by. The commit of the event's effect makes the note durable.
create function queue_pass(of_queue text, of_subject text, of_publisher text, its_stamp bigint, known_oldest bigint[])
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off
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

-- Deletes up to 10,000 notes that are older than the links. Returns their number.
create function queue_passed_forget()
    returns integer
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    deleted int;
begin
    delete from queue_passed where ctid = any(array(
        select p.ctid from queue_passed p where p.passed_on < current_date - 8 limit 10000 for update skip locked));
    get diagnostics deleted = row_count;
    return deleted;
end $$;

-- Stores how far an instance has read its queues, unless it is null. Returns the cursors and the reports of all.
create function queue_report(me text, progress jsonb)
    returns jsonb
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off
as $$
begin
    if me is not null then
        perform set_config('synchronous_commit', 'off', true);
        insert into queue_progress (instance, queues) values (me, progress)
            on conflict (instance) do update set queues = excluded.queues, seen_at = excluded.seen_at;
        delete from queue_progress where instance = any(array(
            select p.instance from queue_progress p where p.seen_at < now() - interval '5 minutes' for update skip locked));
    end if;
    return jsonb_build_object(
        'now', clock_timestamp(), 'server', queue_server(),
        'queues', array(select to_jsonb(c) from queue_cursor c order by c.queue),
        'reports', array(select jsonb_build_object('instance', p.instance, 'at', p.seen_at, 'queues', p.queues) from queue_progress p));
end $$;

-- Names this database on this server. It changes with each restart, failover and restore.
create function queue_server()
    returns text
    language sql stable
    set search_path = tidings
as $$
    select concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, 'queue_cursor'::regclass::oid)
      from pg_database where datname = current_database()
$$;

-- Adds what an instance has seen on its queues, and takes, renews or releases their turns. Returns their states.
create function queue_take_turns(me text, transport text, wishes jsonb, lease_ms bigint)
    returns TABLE(queue text, unproven text[], is_needed boolean, is_held boolean, has_lapsed boolean,
        was_shared boolean)
    language plpgsql
    set search_path = tidings set jit = off
as $$
#variable_conflict use_column
declare
    by_now constant timestamptz := clock_timestamp();
    wish record;
    old queue_turn;
    turn queue_turn;
    holder jsonb;
begin
    for wish in
        select * from jsonb_to_recordset(wishes)
                   as w (queue text, wants boolean, is_asked boolean, proven text[], unlinked text[], needed_ms bigint)
         order by w.queue
    loop
        insert into queue_turn (queue, unproven) values (wish.queue, '{}') on conflict do nothing;
        select * into old from queue_turn t where t.queue = wish.queue for update;
        turn := old;
        holder := old.holders -> transport;
        turn.unproven := array(select unnest(old.unproven) except select unnest(wish.proven) union select unnest(wish.unlinked) order by 1);
        if wish.needed_ms > 0 then
            turn.needed_until := greatest(old.needed_until, by_now + wish.needed_ms * interval '1 ms');
            if old.needed_until <= by_now and old.unproven = '{}' and not queue_has_one_instance(wish.queue) then
                turn.shared_until := by_now;
            end if;
        end if;
        if holder ->> 'instance' <> me and (holder ->> 'until')::timestamptz < by_now then
            turn.lapsed_at := by_now;
            turn.holders := old.holders - transport;
        end if;
        if wish.wants and (wish.is_asked or turn.needed_until > by_now or cardinality(turn.unproven) > 0) then
            if holder ->> 'instance' = me or holder is null or (holder ->> 'until')::timestamptz < by_now then
                turn.holders := old.holders || jsonb_build_object(transport,
                    jsonb_build_object('instance', me, 'until', by_now + lease_ms * interval '1 ms'));
            end if;
        elsif holder ->> 'instance' = me then
            turn.holders := old.holders - transport;
        end if;
        update queue_turn t
           set unproven = turn.unproven, needed_until = turn.needed_until, lapsed_at = turn.lapsed_at,
               shared_until = turn.shared_until, holders = turn.holders
         where t.queue = wish.queue and turn is distinct from old;
        return query select turn.queue, turn.unproven, turn.needed_until > by_now, turn.holders -> transport ->> 'instance' is not distinct from me,
                            turn.lapsed_at > by_now - interval '5 minutes', turn.shared_until > by_now - interval '1 minute';
    end loop;
end $$;

-- Tells the cursors of a queue that a binding is gone. Messages that go straight to the queue end with its last binding.
create function queue_unbound()
    returns trigger
    language plpgsql
    set search_path = tidings
as $$
declare
    is_last constant boolean := not exists (select from service_binding b where b.queue = old.queue);
begin
    update queue_cursor c
       set revision = 1 + (random() * 2 ^ 52)::bigint, missing = case when is_last then 0 else c.missing end,
           unbound = c.unbound || (old.exchange || ' ' || old.routing_key) || case when is_last then array[' '] end
     where c.queue = old.queue
       and (is_last or old.exchange <> '' and not exists (
               select from service_binding b where (b.queue, b.exchange, b.routing_key) = (old.queue, old.exchange, old.routing_key)));
    return null;
end $$;

-- Returns the bindings of a queue that running instances declare. A role may lack the rights on that record.
create function queue_used_bindings(of_queue text)
    returns TABLE(exchange text, pattern text)
    language plpgsql stable
    set search_path = tidings set jit = off
as $$
begin
    return query
    select split_part(b, ' ', 3), case when split_part(b, ' ', 3) = '' then of_queue else split_part(b, ' ', 4) end
      from service_running() r, unnest(r.bindings) b where split_part(b, ' ', 1) = of_queue;
exception when insufficient_privilege then
    return;
end $$;

-- Does the same, but returns false instead of waiting.
create function try_lock_subject(queue text, subject text)
    returns boolean
    language sql
    set search_path = tidings
as $$
    select pg_try_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

-- Returns the id of the nearest message that holds up a place in a subject, or null. It searches from the end, as
-- unhandled_is_blocked does, and not below from_stamp and from_id.
create function unhandled_before(of_queue text, of_subject text, of_publisher text, of_stamp bigint, of_id bigint,
        from_stamp bigint DEFAULT 0, from_id bigint DEFAULT 0)
    returns bigint
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
begin
    return (select b.id from unhandled b
             where b.queue = of_queue and b.subject = of_subject and b.blocks and b.state <> 'DISCARDED'
               and (b.stamp, b.id) < (of_stamp, of_id) and (b.stamp, b.id) > (from_stamp, from_id)
               and (of_publisher = '' or b.publisher in ('', of_publisher))
             order by b.stamp desc, b.id desc limit 1);
end $$;

-- Claims due messages, the oldest due time first. Of messages that block their subject, only the first can be claimed.
-- It is marked by "leads", so that the next claim need not check again. is_suspect selects the suspected poison
-- messages.
--
-- The claim ends with the message that brings it to 1 MiB. octet_length tells the full size without reading the body.
create function unhandled_claim(wanted_queue text, is_suspect boolean, row_limit integer, lease_ms bigint,
        from_due timestamptz DEFAULT '-infinity'::timestamptz)
    returns SETOF unhandled
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
declare
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now timestamptz := clock_timestamp();
begin
    return query
    with due as materialized (
        select u.id, u.due_at, octet_length(coalesce(u.edited_body, u.body)) as size from unhandled u
         where u.queue = wanted_queue and u.state = 'RETRY' and u.due_at >= from_due and u.due_at <= by_now
           and (u.attempts > u.ended) = is_suspect
           and (u.leads or not u.blocks or unhandled_before(u.queue, u.subject, u.publisher, u.stamp, u.id) is null)
         order by u.due_at
         limit row_limit
         for update of u skip locked),
    measured as (select id, sum(size) over (order by due_at, id) - size as bytes_before from due)
    update unhandled u
       set due_at = clock_timestamp() + lease_ms * interval '1 ms', claim = u.claim + 1, attempts = u.attempts + 1,
           leads = true
     -- An array, because the planner might turn a join into a scan of all rows.
     where u.id = any(array(select id from measured where bytes_before < 1048576))
    returning u.*;
end $$;

-- Discards a dead letter, and makes the next message of its subject due. The row stays as a record.
create function unhandled_discard(wanted bigint, why text)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    of_queue text;
    of_subject text;
    blocking boolean;
begin
    select u.queue, u.subject, u.blocks into of_queue, of_subject, blocking
      from unhandled u where u.id = wanted and u.state = 'DEAD';
    if not found then
        return false;
    end if;
    if blocking then
        perform lock_subject(of_queue, of_subject);
    end if;
    update unhandled u
       set state = 'DISCARDED', discarded_at = clock_timestamp(), discard_reason = why
     where u.id = wanted and u.state = 'DEAD';
    if not found then
        return false;
    end if;
    if blocking then
        perform unhandled_next(of_queue, of_subject, 0);
    end if;
    return true;
end $$;

-- Returns when the next message is due, and the next suspected poison message. Rows that are due before from_innocent
-- and from_suspect are skipped, as in scheduled_move.
create function unhandled_due(of_queue text, from_innocent timestamptz, from_suspect timestamptz)
    returns TABLE(looked_at timestamptz, innocent timestamptz, suspect timestamptz)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
declare
    -- Variables, because the planner simplifies a comparison with a constant and then finds no index for it.
    no constant boolean := false;
    yes constant boolean := true;
begin
    return query
    select clock_timestamp(),
           -- Not min(): while the table is small, the planner may scan all later rows for it.
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = no and u.due_at >= from_innocent
             order by u.due_at limit 1),
           (select u.due_at from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.attempts > u.ended) = yes and u.due_at >= from_suspect
             order by u.due_at limit 1);
end $$;

-- Returns the queues with a message that is due within a time. Rows that are due before from_due are skipped, as in
-- unhandled_due. with_behind adds the queues with messages that wait for others, which unhandled_promote must check.
create function unhandled_due_queues(of_queues text[], from_due timestamptz, within_ms bigint, with_behind boolean)
    returns TABLE(looked_at timestamptz, queues text[])
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
        set enable_sort = off
as $$
declare
    -- Variables, as in unhandled_due.
    no constant boolean := false;
    yes constant boolean := true;
    by_now constant timestamptz := clock_timestamp();
    soon constant timestamptz := by_now + within_ms * interval '1 ms';
begin
    return query
    select by_now, array(
        select q from unnest(of_queues) q
         -- Not "exists": the order makes the planner take the right index, even while the table is small.
         where (select u.due_at from unhandled u
                 where u.queue = q and u.state = 'RETRY' and (u.attempts > u.ended) = no and u.due_at >= from_due
                 order by u.due_at limit 1) <= soon
            or (select u.due_at from unhandled u
                 where u.queue = q and u.state = 'RETRY' and (u.attempts > u.ended) = yes and u.due_at >= from_due
                 order by u.due_at limit 1) <= soon
            or with_behind and (select u.id from unhandled u
                                 where u.queue = q and u.state = 'BEHIND' order by u.subject, u.publisher limit 1) is not null);
end $$;

-- Ends the waits of less than a minute, for the events of some publishers that are older than a stamp.
create function unhandled_end_short_waits(of_queue text, publishers text[], below bigint)
    returns void
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    soon constant timestamptz := clock_timestamp() + interval '1 minute';
    subjects text[];
begin
    with ended as (
        update unhandled u set waits_until = null
         where u.id = any(array(select w.id from unhandled w
                                 where w.queue = of_queue and w.state = 'BEHIND' and w.waits_until < soon
                                   and w.waits_until < w.came_at + interval '1 minute' and w.publisher = any(publishers) and w.stamp < below
                                 order by w.waits_until limit 5000 for update skip locked))
        returning u.subject)
    select array_agg(distinct e.subject) into subjects from ended e;
    perform unhandled_wake(of_queue, subjects);
end $$;

-- Stores the failure of a claimed message. Returns false if the claim is not valid any more.
create function unhandled_fail(new_state text, delay_ms bigint, attempts_begun integer, attempts_ended integer,
        why text, told text, class text, trace text, awaits_version boolean, failed bigint, token bigint)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    update unhandled u
       set state = new_state, due_at = clock_timestamp() + delay_ms * interval '1 ms', claim = u.claim + 1,
           attempts = attempts_begun, ended = attempts_ended,
           first_failure = coalesce(u.first_failure, clock_timestamp()), last_failure = clock_timestamp(),
           awaits_version_since = case when awaits_version then coalesce(u.awaits_version_since, clock_timestamp()) end,
           reason = why, detail = told, exception = class, stack = trace
     where u.id = failed and u.claim = token;
    return found;
end $$;

-- Follows the insert of fetched events. A follower that was parked for want of one of them waits for it again.
create function unhandled_fetched(of_queue text, subjects text[])
    returns void
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    of_subject text;
begin
    foreach of_subject in array subjects loop
        update unhandled u
           set state = 'BEHIND', leads = false, attempts = 0, ended = 0, claim = u.claim + 1, reason = null, detail = null,
               first_failure = null, last_failure = null
         where u.queue = of_queue and u.subject = of_subject and u.blocks and u.state <> 'DISCARDED'
           and u.state || ' ' || u.reason = 'DEAD predecessor-missing'
           and (select true from unhandled p where p.queue = of_queue and p.source = u.source and p.message_id = u.predecessor_id);
        perform unhandled_next(of_queue, of_subject, 0);
    end loop;
end $$;

-- Counts the fetched messages of a queue that have not failed, up to a limit. Returns 0 if none of them can run.
create function unhandled_fetched_backlog(of_queue text, row_limit integer)
    returns integer
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
begin
    if (select u.state from unhandled u
         where u.queue = of_queue and u.state >= 'RETRY' and u.reason is null and u.properties #> '{headers,tidings-fetched}' is not null
         order by u.state limit 1) is null then
        return 0;
    end if;
    return (select count(*) from (
                select from unhandled u
                 where u.queue = of_queue and u.reason is null and u.properties #> '{headers,tidings-fetched}' is not null
                 order by u.state limit row_limit) f);
end $$;

-- Returns the first of the messages that hold up a publisher's subject.
create function unhandled_first(of_queue text, of_subject text, of_publisher text)
    returns TABLE(id bigint, state text, due_at timestamptz, has_begun boolean, is_stranded boolean)
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
begin
    return query
    select f.id, f.state, f.due_at, f.attempts > f.ended,
           f.state = 'BEHIND' and f.waits_until is null and unhandled_before(f.queue, f.subject, f.publisher, f.stamp, f.id) is null
      from unhandled f
     where f.queue = of_queue and f.subject = of_subject and f.blocks and f.state <> 'DISCARDED'
       and (of_publisher = '' or f.publisher in ('', of_publisher))
     order by f.stamp, f.id limit 1;
end $$;

-- Returns whether later messages of a subject must wait. It searches from the end: an old snapshot may keep many
-- deleted rows at the beginning of the index.
create function unhandled_is_blocked(of_queue text, of_subject text)
    returns boolean
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    return (select u.id from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject
               and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null;
end $$;

-- Returns the highest stamp of the messages that hold up a subject, or null.
create function unhandled_last_stamp(of_queue text, of_subject text)
    returns bigint
    language plpgsql stable strict
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
begin
    return (select u.stamp from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.stamp desc, u.id desc limit 1);
end $$;

-- Returns whether an event must wait for a predecessor that is neither done nor stored. A stored one holds it up by
-- its stamp, even if it blocked nothing so far. The caller holds lock_subject.
create function unhandled_must_await(of_queue text, of_source text, of_subject text, predecessor text,
        its_stamp bigint)
    returns boolean
    language plpgsql strict
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
declare
    stored record;
begin
    select u.id, u.blocks into stored from unhandled u
     where u.queue = of_queue and u.source = of_source and u.message_id = predecessor;
    if not found then
        return not inbox_knows(of_queue, of_source, predecessor);
    end if;
    if not stored.blocks then
        update unhandled u set blocks = true, subject = of_subject, publisher = of_source, stamp = its_stamp, leads = false
         where u.id = stored.id;
    end if;
    return false;
end $$;

-- For each publisher of a subject, makes the first waiting message due if nothing holds it up. Returns whether it has
-- made one due. A row that another transaction has locked is left to that one, or to unhandled_promote.
--
-- The caller may know that no row before a place holds up one publisher, or all. The deleted rows there are skipped.
create function unhandled_next(of_queue text, of_subject text, none_up_to bigint, its_stamp bigint DEFAULT 0,
        its_publisher text DEFAULT ''::text)
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
declare
    of_publisher text := (select u.publisher from unhandled u where u.queue = of_queue and u.subject = of_subject
                             and u.state = 'BEHIND' order by u.publisher desc, u.stamp desc, u.id desc limit 1);
    from_stamp bigint;
    from_id bigint;
    first record;
    is_done boolean;
    has_freed boolean := false;
begin
    while of_publisher is not null loop
        from_stamp := case when its_publisher in ('', of_publisher) then its_stamp else 0 end;
        from_id := case when its_publisher in ('', of_publisher) then none_up_to else 0 end;
        select u.id, u.stamp, u.source, u.predecessor_id, u.waits_until into first from unhandled u
         where u.queue = of_queue and u.subject = of_subject and u.state = 'BEHIND' and u.publisher = of_publisher
           and (u.stamp, u.id) > (from_stamp, from_id)
         order by u.stamp, u.id limit 1;
        if found and unhandled_before(of_queue, of_subject, of_publisher, first.stamp, first.id, from_stamp, from_id) is null then
            is_done := first.predecessor_id is null;
            if not is_done then
                is_done := inbox_knows(of_queue, first.source, first.predecessor_id) or exists (
                    select from unhandled p where p.queue = of_queue and p.source = first.source
                       and p.message_id = first.predecessor_id and (p.state = 'DISCARDED' or not p.blocks));
            end if;
            if is_done or first.waits_until is null then
                -- Only by its key, as in unhandled_settle.
                update unhandled u
                   set state = 'RETRY', due_at = clock_timestamp(), leads = true, waits_until = null,
                       predecessor_id = case when not is_done then u.predecessor_id end
                 where u.id = (select case when l.state = 'BEHIND' then l.id end from unhandled l
                                where l.id = first.id for update skip locked);
                has_freed := has_freed or found;
            end if;
        end if;
        of_publisher := (select u.publisher from unhandled u
                          where u.queue = of_queue and u.subject = of_subject and u.state = 'BEHIND' and u.publisher < of_publisher
                          order by u.publisher desc, u.stamp desc, u.id desc limit 1);
    end loop;
    return has_freed;
end $$;

-- Makes messages due that nothing holds up any more: an instance has died before its look, or somebody has deleted a row
-- by hand. It checks up to subject_limit subjects, and returns the last one; an empty text at the end.
create function unhandled_promote(of_queue text, after_subject text, subject_limit integer)
    returns text
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
declare
    looked_at text := after_subject;
begin
    for i in 1..subject_limit loop
        looked_at := (select u.subject from unhandled u where u.queue = of_queue and u.subject > looked_at and u.state = 'BEHIND'
                       order by u.subject, u.publisher limit 1);
        if looked_at is null then
            return '';
        end if;
        perform unhandled_next(of_queue, looked_at, 0);
    end loop;
    return looked_at;
end $$;

-- Deletes old records of discarded messages. A record stays while a duplicate may still arrive, to detect it.
create function unhandled_purge(retention_ms bigint)
    returns integer
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    purged int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
    without_inbox constant boolean := (select consumer from inbox_consumer order by consumer limit 1) is null;
begin
    delete from unhandled u
     where u.state = 'DISCARDED' and u.discarded_at < until
       and (u.time is null or u.time = '1970-01-01Z' or u.time < horizon or without_inbox);
    get diagnostics purged = row_count;
    return purged;
end $$;

-- Retries dead letters that needed another version of the application, if their types are known now. It checks up to
-- row_limit rows after an id, and returns the last id it checked; null at the end.
create function unhandled_recall(of_queue text, known_types text[], after_id bigint, row_limit integer)
    returns TABLE(recalled bigint, last_id bigint)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
declare
    ids bigint[];
begin
    ids := array(select u.id from unhandled u
                  where u.queue = of_queue and u.id > after_id and u.state = 'DEAD' and u.awaits_version_since is not null
                  order by u.id limit row_limit);
    update unhandled u
       set state = 'RETRY', due_at = clock_timestamp(), attempts = 0, ended = 0, awaits_version_since = null
     where u.id = any(array(select l.id from unhandled l
                             where l.id = any(ids) and l.state = 'DEAD' and l.type = any(known_types) for update skip locked));
    get diagnostics recalled = row_count;
    last_id := case when cardinality(ids) = row_limit then ids[row_limit] end;
    return next;
end $$;

-- Releases claims whose attempt has not begun.
create function unhandled_release(ids bigint[], tokens bigint[])
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    update unhandled u set due_at = clock_timestamp(), attempts = u.attempts - 1, claim = u.claim + 1
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;

-- Extends valid claims. A row with a valid claim always has the state RETRY.
create function unhandled_renew(ids bigint[], tokens bigint[], lease_ms bigint)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    update unhandled u set due_at = clock_timestamp() + lease_ms * interval '1 ms'
     where u.id = any(ids) and u.claim = tokens[array_position(ids, u.id)];
end $$;

-- Makes recent failures of a queue due now, except those with the reason but_for and messages in an attempt. It checks
-- up to row_limit rows in the order of their failures, and returns the last one. The next call continues after it.
create function unhandled_retry_now(of_queue text, within_ms bigint, but_for text, after_failure timestamptz,
        after_id bigint, row_limit integer)
    returns TABLE(retried integer, looked_at integer, last_failure timestamptz, last_id bigint)
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
#variable_conflict use_column
declare
    from_failure constant timestamptz := greatest(after_failure, clock_timestamp() - within_ms * interval '1 ms');
    ids bigint[];
begin
    select array_agg(f.id), max(f.last_failure) into ids, unhandled_retry_now.last_failure
      from (select u.id, u.last_failure from unhandled u
             where u.queue = of_queue and u.state = 'RETRY' and (u.last_failure, u.id) > (from_failure, after_id)
             order by u.last_failure, u.id limit row_limit) f;
    looked_at := coalesce(cardinality(ids), 0);
    last_id := ids[looked_at];
    -- Only retries have due_at. With a condition on the state, the planner might read all of unhandled_failed.
    update unhandled u set due_at = clock_timestamp()
     where u.id = any(array(select l.id from unhandled l
                             where l.id = any(ids) and l.attempts = l.ended
                               and l.due_at > clock_timestamp() and l.reason <> but_for
                               for update skip locked));
    get diagnostics retried = row_count;
    return next;
end $$;

-- Deletes a handled message in the handler's transaction, and makes the next message of its subject due. The
-- transaction must be READ COMMITTED, because an older snapshot may not show the message that waits.
create function unhandled_settle(settled bigint, token bigint)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    gone unhandled;
    level text := current_setting('transaction_isolation');
begin
    if level not in ('read committed', 'read uncommitted') then
        raise exception 'a handler''s transaction is %, and may not see which messages wait for this one: '
                'have it begin READ COMMITTED (docs/guide/delivery-guarantees.md)', level
            using errcode = 'invalid_transaction_state';
    end if;
    -- Only by its key. With a condition on the state, the planner may read all of unhandled_due if it was empty when
    -- analyzed.
    select * into gone from unhandled u where u.id = settled;
    if not found or gone.claim <> token or gone.state <> 'RETRY' then
        return false;
    end if;
    if gone.blocks then
        perform lock_subject(gone.queue, gone.subject);
    end if;
    delete from unhandled u where u.id = settled and u.claim = token;
    if not found then
        return false;
    end if;
    if gone.blocks then
        perform unhandled_next(gone.queue, gone.subject, case when gone.leads then settled else 0 end,
                               case when gone.leads then gone.stamp else 0 end, gone.publisher);
    end if;
    return true;
end $$;

-- Ends up to 200 waits for predecessors that neither the broker nor an instance can have any more. The consumer judges
-- these events when it claims them. Returns the number of ended waits.
create function unhandled_stop_waiting(of_queue text, broker_behind_ms bigint)
    returns integer
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
declare
    passed constant timestamptz := least(clock_timestamp() - broker_behind_ms * interval '1 ms',
        (select min(h.since) from queue_holder h where h.queue = of_queue and h.expires_at > now()));
    subjects text[];
begin
    with ended as (
        update unhandled u set waits_until = null
         where u.id = any(array(select w.id from unhandled w
                                 where w.queue = of_queue and w.state = 'BEHIND' and w.waits_until < passed
                                 order by w.waits_until limit 200 for update skip locked))
        returning u.subject)
    select array_agg(e.subject) into subjects from ended e;
    perform unhandled_wake(of_queue, subjects);
    return coalesce(cardinality(subjects), 0);
end $$;

-- Lets the later messages of its subject pass a claimed one. Returns whether one is due now.
create function unhandled_unblock(claimed bigint, token bigint)
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
declare
    own unhandled;
begin
    select * into own from unhandled u where u.id = claimed;
    if not found or own.claim <> token or not own.blocks then
        return false;
    end if;
    perform lock_subject(own.queue, own.subject);
    update unhandled u set blocks = false, leads = false where u.id = claimed and u.claim = token;
    return unhandled_next(own.queue, own.subject, 0);
end $$;

-- Frees the followers of events that have just ended. Returns whether one is due now.
create function unhandled_wake(of_queue text, subjects text[])
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off
        set jit = off
as $$
begin
    return (select bool_or(unhandled_next(of_queue, s, 0)) is true
              from unnest(subjects) s
             where (select u.id from unhandled u where u.queue = of_queue and u.subject = s and u.state = 'BEHIND'
                     order by u.publisher desc, u.stamp desc, u.id desc limit 1) is not null);
end $$;
