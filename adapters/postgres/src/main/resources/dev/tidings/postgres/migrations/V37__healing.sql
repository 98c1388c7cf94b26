-- Healing: each queue keeps a cursor into the archives of its publishers (ADR 57). This migration is a part of the one stop.

drop trigger archive_check_instance on outbox_relay;
drop trigger archive_inherit on service_binding;
drop function archive_check_instance, archive_inherit, archive_locate, archive_report, archive_upkeep;
alter table service_binding drop column expected;

-- sent_at is the position of a message.
alter table archive drop constraint archive_pkey, add primary key (sent_at, lane, id), set (autovacuum_vacuum_cost_delay = 0);

alter table archive_state
    add id uuid not null default gen_random_uuid(),
    add since timestamptz not null default now(),
    add most_bytes bigint not null default 2147483648;
update archive_state set most_bytes = 9223372036854775807,
       since = coalesce((select lower(r) from unnest(archived) r where r @> now()), now());
alter table archive_state drop archived, drop stable;
insert into archive_state (retention, without_bodies, sources) values ('7 days', '{}', '{}') on conflict do nothing;

-- The types that the archive has had.
create table archive_type (
    exchange     text not null,
    -- Empty unless the exchange is.
    queue        text not null,
    type         text not null,
    first        timestamptz not null,
    -- The position of its last deleted message; 1970-01-01 if the type is older than the archive.
    lost_until   timestamptz,
    -- Whether preview 6 has kept some of its events, because no queue took them.
    has_unrouted boolean not null default false,
    primary key (exchange, queue, type)
);

-- The size of the archive, in steps. The last step ends at the position up to which no message can appear any more.
create table archive_step (
    until timestamptz not null primary key,
    bytes bigint not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- The highest position from which each binding of a queue has asked. A lower one shows that its database has gone back.
create table archive_reader (
    queue    text not null,
    exchange text not null,
    pattern  text not null,
    reached  timestamptz not null,
    primary key (queue, exchange, pattern)
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- The erased persons whose archived bodies are still to be blanked.
create table archive_erasure (
    subject    text not null primary key,
    erased_at  timestamptz not null default clock_timestamp(),
    done_until timestamptz not null default '-infinity'
);

-- What each queue is owed, and its cursors into the archives of its publishers.
create table queue_cursor (
    queue            text not null primary key,
    -- Random. A write counts only if the revision is still the one that it has read.
    revision         bigint not null,
    state            jsonb not null,
    -- The bindings that were removed since the last write: exchange and routing key, with a space between them.
    unbound          text[] not null default '{}',
    -- These three follow from the state.
    missing          bigint not null,
    saga             text,
    holds_saga_until timestamptz not null
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- How far each instance has read its queues. It renews its row every ten seconds.
create table queue_progress (
    instance text not null primary key,
    queues   jsonb not null,
    seen_at  timestamptz not null default clock_timestamp()
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500);

-- Finds the messages that healing has fetched, and that have not failed.
create index unhandled_is_fetched on unhandled (queue, state)
    where reason is null and properties #> '{headers,tidings-fetched}' is not null;

-- Finds the messages of one piece of work. A long mark names a run that may be a second one.
create index inbox_run on inbox (consumer, (length(run) > 28), left(run, 18)) where run is not null;

-- Events that no queue has taken are owed to each queue that asks. Their lane tells whether newer ones have gone first.
insert into archive
select u.kept_at, case when r.is_reached then -3 else -2 end, u.id, now() + row_number() over (order by u.kept_at, u.id) * interval '1 microsecond',
       true, u.subject, false, u.exchange, u.routing_key, u.message_id, u.source, u.type, u.time, u.media_type,
       u.correlation_id, u.traceparent, u.tracestate, u.body, u.headers
  from outbox_unrouted u left join outbox_route r on (r.type, r.exchange, r.routing_key) = (u.type, u.exchange, u.route_key);

insert into archive_type
select exchange, queue, type, min(first), 'epoch', bool_or(is_unrouted)
  from (select exchange, case when exchange = '' then routing_key else '' end, type, sent_at, lane < -1
          from archive where exchange <> '' or must_route
        union all
        select exchange, '', type, now(), false from service_publication where is_observed and exchange <> ''
        union all
        select exchange, '', type, now(), false from outbox_route) t (exchange, queue, type, first, is_unrouted)
 group by exchange, queue, type;

insert into archive_step
select max(sent_at), sum(coalesce(pg_column_size(body), 0) + coalesce(pg_column_size(headers), 0) + 400) from archive group by date_trunc('hour', sent_at, 'UTC');

insert into service_broker_note
select 'location', name from service_topology where kind = 'broker' and transport = 'postgresql' order by seen_at desc limit 1;

drop function outbox_route_key, outbox_routes_report, outbox_routes_upkeep, outbox_unrouted_keep, outbox_unrouted_take;
drop table outbox_unrouted, outbox_route, service_topology, archive_instance, archive_queue, archive_place, archive_outside;

-- Registers a transaction that adds messages. Its lock holds the time, so no list passes a message that commits late.
create function archive_enter()
    returns void
    language plpgsql
    set search_path from current
as $$
begin
    perform pg_advisory_xact_lock_shared(
        'archive'::regclass::oid::int, (floor(extract(epoch from clock_timestamp())) - 1700000000)::int);
end $$;

-- Copies deleted rows of the outbox. Only those that Tidings has sent are promised, and keep their bodies.
create or replace function archive_copy()
    returns trigger
    language plpgsql
    set search_path from current set jit = off
as $$
declare
    bodiless constant text[] := coalesce((select without_bodies from archive_state), '{}');
    is_sent constant boolean := current_setting('tidings.sent', true) is not distinct from 'on';
begin
    perform archive_enter();
    insert into archive
    select created_at, lane, id, clock_timestamp(), is_sent, subject, must_route, exchange, routing_key,
           message_id, source, type, time, media_type, correlation_id, traceparent, tracestate,
           case when is_sent and type <> all(bodiless) then body end, headers
      from deleted_rows order by lane, id
        on conflict do nothing;
    return null;
end $$;

-- Deletes confirmed rows, and makes held rows due that waited for them. The epoch proves that the owner has not lost
-- the lane since it claimed the rows. Leases are searched backwards, as in outbox_claim_new.
--
-- Its commit must wait for the disk. After a crash, a deleted row could otherwise reappear below the relay's position
-- and stay there.
create or replace function outbox_remove(me text, lanes smallint[], ids bigint[], epochs bigint[])
    returns integer
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan
as $$
#variable_conflict use_column
declare
    mine smallint[];
    removed int;
    held_lanes smallint[];
    subjects text[];
    obstacles bigint[];
begin
    perform set_config('tidings.sent', 'on', true);
    select array_agg(l.lane) into mine
      from (select distinct * from unnest(lanes, epochs) u(lane, epoch)) u
     cross join lateral (select l.lane from outbox_lane l
                          where l.lane between u.lane and u.lane and l.owner = me and l.epoch = u.epoch
                          order by l.lane desc limit 1 for share) l;
    with gone as (
        delete from outbox o using unnest(lanes, ids) d(lane, id)
         where d.lane = any(mine) and o.lane = any(array[d.lane]) and o.id = d.id
        returning o.lane, o.subject, case when o.held_until is not null then
            outbox_obstacle(o.lane, o.exchange, o.routing_key, o.reason) end as obstacle)
    select count(*), array_agg(g.lane) filter (where g.obstacle is not null),
           array_agg(g.subject) filter (where g.obstacle is not null),
           array_agg(g.obstacle) filter (where g.obstacle is not null)
      into removed, held_lanes, subjects, obstacles
      from gone g;
    if held_lanes is not null then
        perform outbox_free(held_lanes, subjects, obstacles);
    end if;
    return removed;
end $$;

-- Deletes a sender's first rows, releases the next ones, and extends the rest. Held rows belong to the relay, and
-- locked ones are left to it.
--
-- It does not wait for the disk. A crash brings rows back, and each relay then reads its lanes again.
create or replace function outbox_settle(lanes smallint[], ids bigint[], tickets bigint[], confirmed integer, released integer,
        lasts_ms bigint)
    returns void
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    places tid[];
begin
    perform set_config('synchronous_commit', 'off', true), set_config('tidings.sent', 'on', true);
    places := array(select (select o.ctid from outbox o
                             where o.lane = k.lane and o.id = k.id and o.ticket = k.ticket and o.held_until is null
                               for update skip locked)
                      from unnest(lanes, ids, tickets) k(lane, id, ticket));
    delete from outbox o where o.ctid = any(places[:confirmed]);
    if cardinality(places) > confirmed then
        update outbox o set reserved_until = null where o.ctid = any(places[confirmed + 1:confirmed + released]);
        update outbox o set reserved_until = clock_timestamp() + lasts_ms * interval '1 ms'
         where o.ctid = any(places[confirmed + released + 1:]) and o.reserved_until > clock_timestamp();
    end if;
end $$;

-- Takes the messages that are old enough, and below each open transaction, into the steps and the types. Returns the
-- position up to which no message can appear any more.
create function archive_seal(settles interval)
    returns timestamptz
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    last constant archive_step := (select s from archive_step s order by s.until desc limit 1);
    after constant timestamptz := coalesce(last.until, '-infinity');
    sealed timestamptz := clock_timestamp() - settles;
    added bigint;
begin
    sealed := least(sealed, (select to_timestamp(min(l.objid::bigint) + 1700000000) - interval '1 microsecond' from pg_locks l
                              where l.locktype = 'advisory' and l.objsubid = 2 and l.classid = 'archive'::regclass::oid
                                and l.database = (select d.oid from pg_database d where d.datname = current_database())));
    sealed := least(sealed, (select a.sent_at from archive a where a.sent_at > after order by a.sent_at offset 300000 limit 1));
    if sealed <= after then
        return sealed;
    end if;
    with new as materialized (
        select a.exchange, case when a.exchange = '' and a.must_route then a.routing_key else '' end as queue, a.type,
               min(a.sent_at) filter (where a.is_promised) as first, sum(coalesce(pg_column_size(body), 0) + coalesce(pg_column_size(headers), 0) + 400) as bytes
          from archive a where a.sent_at > after and a.sent_at <= sealed group by 1, 2, 3),
    typed as (
        insert into archive_type (exchange, queue, type, first)
        select n.exchange, n.queue, n.type, n.first from new n where n.first is not null and n.exchange || n.queue <> ''
            on conflict do nothing)
    select coalesce(sum(n.bytes), 0) into added from new n;
    if last.bytes < 4194304 and date_trunc('hour', last.until, 'UTC') = date_trunc('hour', sealed, 'UTC') then
        update archive_step s set until = sealed, bytes = s.bytes + added where s.until = last.until;
    else
        insert into archive_step values (sealed, added);
    end if;
    return sealed;
end $$;

-- Blanks the plain bodies of erased persons in a part of the archive. Returns whether a further part follows.
create function archive_erase()
    returns boolean
    language plpgsql
    set search_path from current set jit = off
as $$
declare
    persons text[];
    after timestamptz;
    until timestamptz;
    unsent text[];
begin
    select array_agg(e.subject), min(e.done_until) into persons, after
      from (select * from archive_erasure order by done_until desc limit 1000 for update skip locked) e;
    if persons is null then
        return false;
    end if;
    unsent := array(select o.subject from outbox o join archive_erasure e using (subject) where o.created_at <= e.erased_at);
    until := (select a.sent_at from archive a where a.sent_at > after order by a.sent_at offset 50000 limit 1);
    update archive a set body = null from archive_erasure e
     where a.sent_at > after and a.sent_at <= coalesce(until, 'infinity') and a.subject = e.subject and e.subject = any(persons)
       and a.created_at <= e.erased_at and position('tidings:personal:'::bytea in a.body) = 0;
    -- A message that bypasses the outbox is archived a moment later.
    delete from archive_erasure e
     where until is null and e.subject = any(persons) and e.subject <> all(unsent) and e.erased_at < now() - interval '1 minute';
    update archive_erasure e set done_until = coalesce(until, now() - interval '1 minute') where e.subject = any(persons);
    return until is not null;
end $$;

-- Deletes some messages that are too old, or beyond the size. Returns whether more are due. Indexes, free space in the
-- pages and deleted rows need the last third of the size.
create function archive_upkeep()
    returns boolean
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off set lock_timeout = '5s'
as $$
declare
    state constant archive_state := (select s from archive_state s where s.singleton);
    sealed timestamptz;
    cutoff timestamptz;
    deleted int;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    perform pg_advisory_xact_lock(hashtext('tidings archive'), hashtext(current_schema()));
    select max(s.until), max(s.until) filter (where s.total > state.most_bytes / 3 * 2) into sealed, cutoff
      from (select t.until, sum(t.bytes) over (order by t.until desc) as total from archive_step t) s;
    cutoff := least(coalesce(sealed, '-infinity'), greatest(cutoff, date_trunc('hour', now() - state.retention, 'UTC')));
    with gone as (
        delete from archive a
         where a.ctid = any(array(select o.ctid from archive o where o.sent_at <= cutoff order by o.sent_at limit 2000 for update skip locked))
        returning a.exchange, case when a.exchange = '' then a.routing_key else '' end as queue, a.type, a.sent_at),
    lost as (
        update archive_type t set lost_until = greatest(t.lost_until, g.until)
          from (select exchange, queue, type, max(sent_at) as until from gone group by 1, 2, 3) g
         where (t.exchange, t.queue, t.type) = (g.exchange, g.queue, g.type))
    select count(*) into deleted from gone;
    if deleted = 2000 then
        return true;
    end if;
    delete from archive_step s where s.until <= cutoff and s.until < sealed;
    update archive_step s set bytes = 0 where s.until = cutoff and s.bytes > 0;
    delete from archive_reader r where r.reached < now() - interval '400 days';
    return archive_erase();
end $$;

-- Stores the settings. For the first running instance, it also seals and keeps the archive, and returns what it has.
create function archive_report(me text, my_source text, keep interval, size bigint, bodiless text[], settles interval)
    returns jsonb
    language plpgsql
    set search_path from current set enable_seqscan = off set jit = off set lock_timeout = '5s'
as $$
declare
    sealed timestamptz;
    is_busy boolean;
begin
    perform set_config('idle_in_transaction_session_timeout', '4s', true);
    -- Each deletion from the outbox reads this row, so it must seldom change.
    if not exists (select from archive_state s
                    where s.singleton and (s.retention, s.most_bytes, s.without_bodies) = (keep, size, bodiless) and my_source = any(s.sources)) then
        insert into archive_state as s (retention, most_bytes, without_bodies, sources) values (keep, size, bodiless, array[my_source])
            on conflict (singleton) do update
           set retention = keep, most_bytes = size, without_bodies = bodiless, sources = array_remove(s.sources, my_source) || my_source,
               -- The database may be a copy of another service's, or of a template.
               id = case when my_source = any(s.sources) then s.id else gen_random_uuid() end;
    end if;
    if exists (select from outbox_relay r where r.expires_at > now() and r.owner < me) then
        return null;
    end if;
    perform pg_advisory_xact_lock(hashtext('tidings archive'), hashtext(current_schema()));
    sealed := archive_seal(settles);
    is_busy := archive_upkeep();
    return (select jsonb_build_object(
                'id', s.id, 'publishers', s.sources, 'now', clock_timestamp(), 'until', sealed, 'isBusy', is_busy,
                'types', array(select jsonb_build_object('exchange', t.exchange, 'queue', t.queue, 'type', t.type, 'first', t.first,
                                                         'lostUntil', t.lost_until, 'hasUnrouted', t.has_unrouted) from archive_type t),
                'readers', array(select distinct jsonb_build_object('exchange', r.exchange, 'queue', r.queue) from archive_reader r
                                  where r.reached > now() - keep))
              from archive_state s where s.singleton);
end $$;

-- Raises the highest positions of a queue, and returns those from before.
create function archive_note(of_queue text, of_exchange text, patterns text[], positions timestamptz[])
    returns table (pattern text, reached timestamptz)
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
#variable_conflict use_column
begin
    perform set_config('synchronous_commit', 'off', true);
    return query select r.pattern, r.reached from archive_reader r where r.queue = of_queue and r.exchange = of_exchange;
    insert into archive_reader as r select of_queue, of_exchange, p.* from unnest(patterns, positions) p order by 3
        on conflict (queue, exchange, pattern) do update set reached = excluded.reached where r.reached < excluded.reached;
end $$;

-- Reads a page of the archive, and returns its promised messages of one exchange, or those that go straight to a queue.
-- A linked event counts as created at its stamp, which has the order of the commits.
-- Each row tells how far the page has read. A page without such messages gives one row without a message.
create function archive_list(of_queue text, of_exchange text, after timestamptz, until timestamptz, page_rows integer)
    returns table (reached timestamptz, sent_at timestamptz, lane smallint, id bigint, created_at timestamptz, routing_key text,
        must_route boolean, source text, message_id text, type text, "time" timestamptz, bytes integer, subject text, is_linked boolean)
    language plpgsql stable
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
#variable_conflict use_column
declare
    last constant timestamptz := coalesce(
        (select a.sent_at from archive a where a.sent_at > after and a.sent_at <= until order by a.sent_at offset page_rows - 1 limit 1), until);
begin
    return query
    select last, a.sent_at, a.lane, a.id, coalesce(timestamptz 'epoch' + l.stamp * interval '1 microsecond', a.created_at),
           a.routing_key, a.must_route, a.source, a.message_id, a.type, a.time,
           coalesce(octet_length(a.body), -1),
           a.subject, l.stamp is not null
      from (select) one
      left join archive a on a.sent_at > after and a.sent_at <= last and a.is_promised and a.exchange = of_exchange
                         and (of_exchange <> '' or a.routing_key = of_queue)
     cross join lateral (select split_part(a.headers ->> 'tidings-link', ' ', 2) offset 0) w (word)
     cross join lateral (select case when w.word ~ '^[0-9]{16}$' then w.word::bigint end) l (stamp)
     order by a.sent_at, a.lane, a.id;
end $$;

-- Deletes the key of a person, and appends an event that tells projections. Returns false if there is no key.
create or replace function personal_key_erase(of_person text)
    returns boolean
    language plpgsql
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
declare
    event_id constant text := gen_random_uuid();
begin
    insert into archive_erasure (subject) values (of_person)
        on conflict (subject) do update set erased_at = excluded.erased_at, done_until = excluded.done_until;
    delete from personal_key k where k.person = of_person;
    if not found then
        return false;
    end if;
    perform event_append(
        null, 'tidings-person', of_person, -1, array[event_id], array['urn:tidings:erasure'], array['tidings.person-erased'],
        array['urn:tidings:schema:tidings.person-erased:1.0.0'], array[clock_timestamp()], array[event_id], array[null::text],
        array[json_build_object('person', of_person)::text]);
    return true;
end $$;

-- Names this database on this server. It changes with each restart, failover and restore.
create function queue_server()
    returns text
    language sql stable
    set search_path from current
as $$
    select concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, 'queue_cursor'::regclass::oid)
      from pg_database where datname = current_database()
$$;

-- Stores how far an instance has read its queues, unless it is null. Returns the cursors and the reports of all.
create function queue_report(me text, progress jsonb)
    returns jsonb
    language plpgsql
    set search_path from current set enable_seqscan = off set jit = off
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

-- Tells the cursors of a queue that a binding is gone. Messages that go straight to the queue end with its last binding.
create function queue_unbound()
    returns trigger
    language plpgsql
    set search_path from current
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

create trigger queue_unbound after delete on service_binding for each row execute function queue_unbound();

-- Follows the insert of fetched events. A follower that was parked for want of one of them waits for it again.
create function unhandled_fetched(of_queue text, subjects text[])
    returns void
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Ends the waits of less than a minute, for the events of some publishers that are older than a stamp.
create function unhandled_end_short_waits(of_queue text, publishers text[], below bigint)
    returns void
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Returns the sagas of these versions that are due first, unless one of their queues lacks a message, or has fetched ones.
-- Rows that are due before from_due are skipped, as in scheduled_move.
create or replace function saga_next(names text[], versions integer[], from_due timestamptz, row_limit integer)
    returns TABLE(id uuid, due_at timestamptz)
    language plpgsql stable
    set search_path from current set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off set plan_cache_mode = force_generic_plan set enable_sort = off
as $$
#variable_conflict use_column
declare
    held constant text[] := array(
        select c.saga from queue_cursor c
         where c.saga = any(names)
           and (c.holds_saga_until > now() or unhandled_fetched_backlog(c.queue, 1) > 0));
begin
    return query
    select first.id, first.due_at
      from unnest(names, versions) d(name, version)
     cross join lateral (select each.id, each.due_at from saga each
                          where each.name = d.name and each.version = d.version and each.due_at >= from_due
                          order by each.due_at limit row_limit) first
     where d.name <> all(held)
     order by first.due_at limit row_limit;
end $$;

-- Returns how much work the service could do now, whether or not it runs. Autoscalers call this function, so its name,
-- its argument and its meaning stay. It counts up to 10,000 of each kind, and leaves out the work that waits for a
-- person or for a later time.
--
-- queue_schema has the service's queues, if they are in PostgreSQL. Null leaves the queues out.
create or replace function work_due(queue_schema text DEFAULT 'tidings_broker'::text)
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
        select n.value into last_used from service_broker_note n where n.key = 'location';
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

create or replace function store_last_migration() returns int language sql immutable as 'select 37';

-- A role has the same rights on the new objects as on their like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on archive_type, archive_step, archive_reader, archive_erasure, queue_cursor, queue_progress to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'archive'::regclass
        union all
        select format('grant execute on function archive_enter, archive_seal, archive_erase, archive_upkeep, archive_report, archive_note, archive_list, '
                      'queue_server, queue_report, queue_unbound, unhandled_fetched, unhandled_fetched_backlog, unhandled_end_short_waits to %s',
                      a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'unhandled_settle(bigint, bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
