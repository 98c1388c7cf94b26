-- Stored events wait for their predecessors, and the instances of a queue can take turns (ADR 56). This migration is a
-- part of the one stop.

alter table unhandled
    -- The source whose later messages wait for this one. Empty for all sources.
    add column publisher text not null default '',
    -- The blocking messages of a subject follow each other by stamp and id. A message without a link gets the highest
    -- stamp of those before it.
    add column stamp bigint not null default 0,
    -- The id of a predecessor that was neither handled nor stored when this event came. Null once it is done.
    add column predecessor_id text,
    -- The end of the wait for that predecessor, if nothing older is on its way.
    add column waits_until timestamptz;

drop index unhandled_behind, unhandled_chain;

-- Finds the first waiting message of each subject and publisher.
create index unhandled_behind on unhandled (queue, subject, publisher, stamp, id) where state = 'BEHIND';

-- Finds the first and the last message for which a subject waits.
create index unhandled_chain on unhandled (queue, subject, stamp, id) where blocks and state <> 'DISCARDED';

-- Finds events whose predecessor is overdue.
create index unhandled_waits_until on unhandled (queue, waits_until) where state = 'BEHIND' and waits_until is not null;

-- Since when a queue gets the events of a binding. It waits for no earlier predecessor. Both values are stamps.
create table queue_start (
    queue    text not null,
    exchange text not null,
    pattern  text not null,
    since    bigint not null,
    -- Lower than "since" if the queue has received an older event.
    oldest   bigint not null,
    primary key (queue, exchange, pattern)
);

-- Whether only one instance may read a queue, and which one.
create table queue_turn (
    queue        text primary key,
    -- The exchanges that may bring events without a link. The first event with a link removes its exchange.
    unproven     text[] not null,
    -- Events without a link have come.
    needed_until timestamptz not null default '-infinity',
    -- When a lease was last found ended without a release.
    lapsed_at    timestamptz not null default '-infinity',
    -- When such an event last came while several instances read.
    shared_until timestamptz not null default '-infinity',
    -- For each transport on which the queue is read, the instance that has the turn, and until when.
    holders      jsonb not null default '{}'
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- Instances that have held a delivery for long. It may be a predecessor, so its followers go on waiting.
create table queue_holder (
    queue      text not null,
    instance   text not null,
    since      timestamptz not null,
    expires_at timestamptz not null,
    primary key (queue, instance)
);

-- Returns the id of the nearest message that holds up a place in a subject, or null. It searches from the end, as
-- unhandled_is_blocked does, and not below from_stamp and from_id.
create function unhandled_before(of_queue text, of_subject text, of_publisher text, of_stamp bigint, of_id bigint,
        from_stamp bigint default 0, from_id bigint default 0)
    returns bigint
    language plpgsql stable
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
as $$
begin
    return (select b.id from unhandled b
             where b.queue = of_queue and b.subject = of_subject and b.blocks and b.state <> 'DISCARDED'
               and (b.stamp, b.id) < (of_stamp, of_id) and (b.stamp, b.id) > (from_stamp, from_id)
               and (of_publisher = '' or b.publisher in ('', of_publisher))
             order by b.stamp desc, b.id desc limit 1);
end $$;

-- Returns the highest stamp of the messages that hold up a subject, or null.
create function unhandled_last_stamp(of_queue text, of_subject text)
    returns bigint
    language plpgsql stable strict
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
as $$
begin
    return (select u.stamp from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.stamp desc, u.id desc limit 1);
end $$;

-- Returns the first of the messages that hold up a publisher's subject.
create function unhandled_first(of_queue text, of_subject text, of_publisher text)
    returns table (id bigint, state text, due_at timestamptz, has_begun boolean, is_stranded boolean)
    language plpgsql stable rows 1
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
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

-- Returns whether an event must wait for a predecessor that is neither done nor stored. A stored one holds it up by
-- its stamp, even if it blocked nothing so far. The caller holds lock_subject.
create function unhandled_must_await(of_queue text, of_source text, of_subject text, predecessor text, its_stamp bigint)
    returns boolean
    language plpgsql strict
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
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

drop function unhandled_next(text, text, bigint);

-- For each publisher of a subject, makes the first waiting message due if nothing holds it up. Returns whether it has
-- made one due. A row that another transaction has locked is left to that one, or to unhandled_promote.
--
-- The caller may know that no row before a place holds up one publisher, or all. The deleted rows there are skipped.
create function unhandled_next(of_queue text, of_subject text, none_up_to bigint, its_stamp bigint default 0,
        its_publisher text default '')
    returns boolean
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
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

-- Lets the later messages of its subject pass a claimed one. Returns whether one is due now.
create function unhandled_unblock(claimed bigint, token bigint)
    returns boolean
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
as $$
begin
    return (select bool_or(unhandled_next(of_queue, s, 0)) is true
              from unnest(subjects) s
             where (select u.id from unhandled u where u.queue = of_queue and u.subject = s and u.state = 'BEHIND'
                     order by u.publisher desc, u.stamp desc, u.id desc limit 1) is not null);
end $$;

-- Ends up to 200 waits for predecessors that neither the broker nor an instance can have any more. The consumer judges
-- these events when it claims them. Returns the number of ended waits.
create function unhandled_stop_waiting(of_queue text, broker_behind_ms bigint)
    returns integer
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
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

-- Makes messages due that nothing holds up any more: an instance has died before its look, or somebody has deleted a row
-- by hand. It checks up to subject_limit subjects, and returns the last one; an empty text at the end.
create or replace function unhandled_promote(of_queue text, after_subject text, subject_limit integer)
    returns text
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set enable_sort = off set jit = off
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

-- Deletes a handled message in the handler's transaction, and makes the next message of its subject due. The
-- transaction must be READ COMMITTED, because an older snapshot may not show the message that waits.
create or replace function unhandled_settle(settled bigint, token bigint)
    returns boolean
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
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

-- Claims due messages, the oldest due time first. Of messages that block their subject, only the first can be claimed.
-- It is marked by "leads", so that the next claim need not check again. is_suspect selects the suspected poison
-- messages.
--
-- The claim ends with the message that brings it to 1 MiB. octet_length tells the full size without reading the body.
create or replace function unhandled_claim(wanted_queue text, is_suspect boolean, row_limit integer, lease_ms bigint,
        from_due timestamptz default '-infinity'::timestamptz)
    returns setof unhandled
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Returns whether later messages of a subject must wait. It searches from the end: an old snapshot may keep many
-- deleted rows at the beginning of the index.
create or replace function unhandled_is_blocked(of_queue text, of_subject text)
    returns boolean
    language plpgsql stable
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
begin
    return (select u.id from unhandled u
             where u.queue = of_queue and u.subject between of_subject and of_subject
               and u.blocks and u.state <> 'DISCARDED'
             order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null;
end $$;

-- Returns the queues with a message that is due within a time. Rows that are due before from_due are skipped, as in
-- unhandled_due. with_behind adds the queues with messages that wait for others, which unhandled_promote must check.
create or replace function unhandled_due_queues(of_queues text[], from_due timestamptz, within_ms bigint, with_behind boolean)
    returns table (looked_at timestamptz, queues text[])
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Returns the state of a message that arrives: SEEN (it took effect), WAITING (it is in unhandled), FORGOTTEN (it is
-- too old to tell), BLOCKED (it must wait for its subject) or UNSEEN.
create or replace function inbox_lookup(consumer text, source text, id text, "time" timestamptz, subject text default null)
    returns text
    language plpgsql stable
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
begin
    if exists (select from inbox i
                where i.consumer = inbox_lookup.consumer and i.source = inbox_lookup.source
                  and i.id = inbox_lookup.id and i.time = inbox_lookup.time) then
        return 'SEEN';
    elsif exists (select from unhandled u
                   where u.queue = inbox_lookup.consumer and u.source = inbox_lookup.source
                     and u.message_id = inbox_lookup.id) then
        return 'WAITING';
    elsif "time" > '1970-01-01Z' and "time" < (select forgotten_before from inbox_horizon where singleton) then
        return 'FORGOTTEN';
    -- From the end, as in unhandled_is_blocked.
    elsif inbox_lookup.subject is not null and (
                  select u.id from unhandled u
                   where u.queue = inbox_lookup.consumer and u.subject between inbox_lookup.subject and inbox_lookup.subject
                     and u.blocks and u.state <> 'DISCARDED'
                   order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null then
        return 'BLOCKED';
    else
        return 'UNSEEN';
    end if;
end $$;

-- Answers as inbox_lookup does, for many messages in their order. Where "searches" is true, it finds a copy whatever
-- its time was, as inbox_knows does. Subqueries with a limit keep the planner from reading a whole table for all messages.
create or replace function inbox_lookup_all(consumers text[], sources text[], ids text[], times timestamptz[], subjects text[],
        searches boolean[])
    returns setof text
    language plpgsql stable
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off
        set plan_cache_mode = force_generic_plan
as $$
declare
    seen boolean[];
    searched int;
begin
    if true = all(searches) then
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id limit 1)
                        from unnest(consumers, sources, ids) with ordinality k(consumer, source, id, ord) order by k.ord);
    else
        seen := array(select (select true from inbox i
                               where i.consumer = k.consumer and i.source = k.source and i.id = k.id and i.time = k.time
                               limit 1)
                        from unnest(consumers, sources, ids, times) with ordinality k(consumer, source, id, time, ord)
                       order by k.ord);
        -- A search reads each partition, so one message must not bring it on all the others.
        foreach searched in array array_positions(searches, true) loop
            seen[searched] := inbox_knows(consumers[searched], sources[searched], ids[searched]);
        end loop;
    end if;
    return query
    select case when k.is_seen then 'SEEN'
                when (select true from unhandled u
                       where u.queue = k.consumer and u.source = k.source and u.message_id = k.id limit 1) then 'WAITING'
                when k.time > '1970-01-01Z' and k.time < (select forgotten_before from inbox_horizon where singleton)
                then 'FORGOTTEN'
                when k.subject is not null and (
                         select u.id from unhandled u
                          where u.queue = k.consumer and u.subject between k.subject and k.subject
                            and u.blocks and u.state <> 'DISCARDED'
                          order by u.subject desc, u.stamp desc, u.id desc limit 1) is not null then 'BLOCKED'
                else 'UNSEEN' end
      from unnest(consumers, sources, ids, times, subjects, seen)
           with ordinality k(consumer, source, id, time, subject, is_seen, ord)
     order by k.ord;
end $$;

-- Returns the bindings of a queue that running instances declare. A role may lack the rights on that record.
create function queue_used_bindings(of_queue text)
    returns table (exchange text, pattern text)
    language plpgsql stable
    set search_path from current set jit = off
as $$
begin
    return query
    select split_part(b, ' ', 3), case when split_part(b, ' ', 3) = '' then of_queue else split_part(b, ' ', 4) end
      from service_running() r, unnest(r.bindings) b where split_part(b, ' ', 1) = of_queue;
exception when insufficient_privilege then
    return;
end $$;

-- Returns whether that record shows that only one running instance has a queue.
create function queue_has_one_instance(of_queue text)
    returns boolean
    language plpgsql stable
    set search_path from current set enable_seqscan = off set jit = off
as $$
begin
    return (select count(*) = 1 from service_running() r where of_queue = any(r.queues));
exception when insufficient_privilege then
    return false;
end $$;

-- Records the bindings of an instance, and forgets those that no running instance has. A new queue that may get events
-- without a link has one reader until it knows better. "doubted" is null if its instances never take turns.
create function queue_begin(of_queue text, exchanges text[], patterns text[], doubted text[])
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
    insert into queue_start select of_queue, b.exchange, b.pattern, by_now, by_now from unnest(exchanges, patterns) b (exchange, pattern)
        on conflict do nothing;
    insert into queue_turn (queue, unproven) select of_queue, doubted where doubted is not null on conflict do nothing;
end $$;

-- Adds what an instance has seen on its queues, and takes, renews or releases their turns. Returns their states.
create function queue_take_turns(me text, transport text, wishes jsonb, lease_ms bigint)
    returns table (queue text, unproven text[], is_needed boolean, is_held boolean, has_lapsed boolean, was_shared boolean)
    language plpgsql
    set search_path from current set jit = off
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

-- Returns the entries of the catalogue (TroubleKind) that the tables show. Each part reads at most "bound" rows for
-- each queue, saga or projection. "waited" is in milliseconds, and null if the entry is not about lateness.
create or replace function troubles(bound integer)
    returns table (code text, name text, rows bigint, waited bigint, why text, subjects bigint)
    language sql stable
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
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

-- Returns how much work the service could do now, whether or not it runs. Autoscalers call this function, so its name,
-- its argument and its meaning stay. It counts up to 10,000 of each kind, and leaves out the work that waits for a
-- person or for a later time.
--
-- queue_schema has the service's queues, if they are in PostgreSQL. Null leaves the queues out.
create or replace function work_due(queue_schema text default 'tidings_broker'::text)
    returns bigint
    language plpgsql stable
    set search_path from current set enable_seqscan = off set jit = off
as $$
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
                  and (u.leads or not u.blocks or unhandled_before(u.queue, u.subject, u.publisher, u.stamp, u.id) is null)
                limit most) retries)
        -- Followers are a part of their queue's backlog, unless they wait for a person or for a later attempt.
        + (select coalesce(sum(w.rows), 0)::bigint
             from (select queue, subject, publisher, count(*) as rows
                     from (select u.queue, u.subject, u.publisher from unhandled u
                            where u.state = 'BEHIND' and u.stamp > 0
                              and not exists (select from subscription_pause p where p.queue = u.queue) limit most) u
                    group by queue, subject, publisher) w
            cross join lateral unhandled_first(w.queue, w.subject, w.publisher) f
            where f.state = 'BEHIND' or (f.state = 'RETRY' and (f.due_at <= by_now or f.has_begun)))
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

-- Ends the holds of finished repairs, and deletes some old messages. Turns the archive off if no instance has had the
-- setting for ten minutes. Returns the number of deleted messages; null if there is no archive.
create or replace function archive_upkeep()
    returns integer
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off set lock_timeout = '5s'
as $$
declare
    cutoff constant timestamptz := (select date_trunc('hour', now() - retention, 'UTC') from archive_state);
    deleted int;
    dead record;
begin
    if cutoff is null then
        return null;
    end if;
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    delete from archive
     where ctid = any(array(select ctid from archive where created_at < cutoff and sent_at < cutoff
                             order by created_at limit 1000 for update skip locked));
    get diagnostics deleted = row_count;

    -- On a queue without order, repaired messages take turns, but wait for no dead letter.
    for dead in
        select u.id, u.queue, u.subject
          from archive_queue a join unhandled u on u.queue = a.queue and u.blocks and u.state = 'DEAD'
         where a.ordering <> 'BLOCK' and u.publisher = ''
           and exists (select from unhandled n
                        where n.queue = u.queue and n.subject = u.subject and n.state = 'BEHIND' and n.reason = 'repaired')
         limit 500
    loop
        if try_lock_subject(dead.queue, dead.subject) then
            update unhandled set blocks = false where id = dead.id and state = 'DEAD';
            perform unhandled_next(dead.queue, dead.subject, 0);
        end if;
    end loop;

    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    -- The last seconds are for the answers to repeated commands.
    update archive_queue a set holds_saga_until = now() + interval '10 seconds'
     where a.holds_saga_until = 'infinity'
       and not exists (select from unhandled u where u.queue = a.queue and u.state = 'RETRY' and u.reason = 'repaired');
    delete from archive_queue where queue not in (select queue from service_queue) and moved_at < now() - interval '1 minute';

    if not exists (select from archive_instance where seen_at > now() - interval '10 minutes') then
        update archive_state set archived = archived * multirange(tstzrange(cutoff, now()));
        update service_binding set expected = expected * multirange(tstzrange(null, now())) where upper_inf(expected);
        -- Their progress would keep the inbox from forgetting.
        delete from inbox_consumer where consumer in (select queue from archive_queue where evidence = 'RECEIPTS');
        delete from archive_queue;
        delete from archive_state where not exists (select from archive);
    end if;
    return deleted;
end $$;

create or replace function store_last_migration() returns int language sql immutable as 'select 35';

-- A role has the same rights on the new objects as on their like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on queue_start, queue_turn, queue_holder to %s', a.privilege_type,
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'unhandled'::regclass
        union all
        select format('grant execute on function unhandled_before, unhandled_first, unhandled_must_await, unhandled_next,
                       unhandled_wake, unhandled_unblock, unhandled_stop_waiting, queue_used_bindings, queue_begin,
                       unhandled_last_stamp, queue_has_one_instance, queue_take_turns to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'unhandled_settle(bigint, bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
