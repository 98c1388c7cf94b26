-- Retries, dead letters and pauses.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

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

-- Finds subjects that wait.
CREATE INDEX unhandled_behind ON unhandled (queue, subject, id) WHERE state = 'BEHIND'::text;

-- Finds the first and the last message for which a subject waits.
CREATE INDEX unhandled_chain ON unhandled (queue, subject, id) WHERE blocks AND state <> 'DISCARDED'::text;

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

-- Locks a subject until the transaction ends. So nobody adds a waiting message while another transaction looks for one.
create function lock_subject(queue text, subject text)
    returns void
    language sql
    set search_path = tidings
as $$
    select pg_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

-- Does the same, but returns false instead of waiting.
create function try_lock_subject(queue text, subject text)
    returns boolean
    language sql
    set search_path = tidings
as $$
    select pg_try_advisory_xact_lock(hashtext('unhandled'::regclass::oid::text || ' ' || queue), hashtext(subject))
$$;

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
           -- From the end, as in unhandled_is_blocked.
           and (u.leads or not u.blocks or (
                   select before.id from unhandled before
                    where before.queue = u.queue and before.subject between u.subject and u.subject and before.blocks
                      and before.state <> 'DISCARDED' and before.id < u.id
                    order by before.subject desc, before.id desc limit 1) is null)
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
                                 where u.queue = q and u.state = 'BEHIND' order by u.subject, u.id limit 1) is not null);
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
             order by u.subject desc, u.id desc limit 1) is not null;
end $$;

-- Makes the first message of a subject due, if it waits for others that are gone. The caller must hold lock_subject,
-- and must know that no row up to none_up_to is left. Deleted rows up to there are skipped.
create function unhandled_next(of_queue text, of_subject text, none_up_to bigint)
    returns void
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    first_id bigint;
    first_state text;
begin
    select f.id, f.state into first_id, first_state from unhandled f
     where f.queue = of_queue and f.subject between of_subject and of_subject
       and f.blocks and f.state <> 'DISCARDED' and f.id > none_up_to
     order by f.subject, f.id limit 1;
    -- Only by its key, as in unhandled_settle. The subject's lock keeps others from changing a row with the state
    -- BEHIND.
    if first_state = 'BEHIND' then
        update unhandled u set state = 'RETRY', due_at = clock_timestamp(), leads = true where u.id = first_id;
    end if;
end $$;

-- Makes messages due that wait although no message is before them, for example because somebody deleted it by hand. It
-- checks up to subject_limit subjects, and returns the last one; an empty text at the end.
create function unhandled_promote(of_queue text, after_subject text, subject_limit integer)
    returns text
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
declare
    waits record;
    looked_at text := after_subject;
begin
    for i in 1..subject_limit loop
        select u.id, u.subject into waits from unhandled u
         where u.queue = of_queue and u.subject > looked_at and u.state = 'BEHIND'
         order by u.subject, u.id limit 1;
        if not found then
            return '';
        end if;
        looked_at := waits.subject;
        -- A transaction that holds the lock looks for the next message itself.
        if (select before.id from unhandled before
             where before.queue = of_queue and before.subject between looked_at and looked_at and before.blocks
               and before.state <> 'DISCARDED' and before.id < waits.id
             order by before.subject desc, before.id desc limit 1) is null
                and try_lock_subject(of_queue, looked_at) then
            perform unhandled_next(of_queue, looked_at, waits.id - 1);
        end if;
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
        perform unhandled_next(gone.queue, gone.subject, case when gone.leads then settled else 0 end);
    end if;
    return true;
end $$;
