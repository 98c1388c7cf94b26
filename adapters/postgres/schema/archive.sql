-- The archive of sent messages, from which queues heal.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- Messages that have left the service. The key gives the order of a subject, also if a restore reuses outbox ids.
create table archive (
    created_at     timestamptz not null,
    -- Those of the outbox. A message that bypassed it has the lane -1.
    lane           smallint not null,
    id             bigint not null,
    -- The broker had the message by then.
    sent_at        timestamptz not null default clock_timestamp(),
    -- False if nobody has promised its delivery: a request, a failed publish, or a given-up row that a person deleted.
    is_promised    boolean not null,
    subject        text,
    must_route     boolean not null,
    exchange       text not null,
    routing_key    text not null,
    message_id     text not null,
    source         text not null,
    type           text not null,
    time           timestamptz not null,
    media_type     text not null,
    correlation_id text not null,
    traceparent    text,
    tracestate     text,
    -- Null if it is not kept.
    body           bytea,
    headers        json,
    PRIMARY KEY (sent_at, lane, id)
) with (
    autovacuum_vacuum_scale_factor = 0.05,
    autovacuum_vacuum_cost_delay = 0
);

-- Tells whether the service knows a message that a subscriber has handled.
CREATE INDEX archive_message ON archive (message_id);

-- The erased persons whose archived bodies are still to be blanked.
create table archive_erasure (
    subject    text not null,
    erased_at  timestamptz not null default clock_timestamp(),
    done_until timestamptz not null default '-infinity'::timestamptz,
    PRIMARY KEY (subject)
);

-- The messages that a queue has got, and that their publisher has lost.
create table archive_loss (
    queue         text not null,
    source        text not null,
    -- The count of the last audit, without the settled ones.
    messages      bigint not null default 0,
    -- A person has settled those that came before this time.
    settled_until timestamptz not null default '-infinity'::timestamptz,
    PRIMARY KEY (queue, source)
);

-- The highest position from which each binding of a queue has asked. A lower one shows that its database has gone back.
create table archive_reader (
    queue    text not null,
    exchange text not null,
    pattern  text not null,
    reached  timestamptz not null,
    PRIMARY KEY (queue, exchange, pattern)
) with (
    fillfactor = 50,
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

-- The switch. It is in the database, so the messages of all instances and releases are archived.
create table archive_state (
    singleton      boolean not null default true,
    retention      interval not null,
    without_bodies text[] not null,
    sources        text[] not null,
    id             uuid not null default gen_random_uuid(),
    since          timestamptz not null default now(),
    most_bytes     bigint not null default '2147483648'::bigint,
    PRIMARY KEY (singleton),
    CHECK (singleton)
);

-- The size of the archive, in steps. The last step ends at the position up to which no message can appear any more.
create table archive_step (
    until timestamptz not null,
    bytes bigint not null,
    PRIMARY KEY (until)
) with (
    autovacuum_vacuum_scale_factor = 0,
    autovacuum_vacuum_threshold = 500
);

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
    PRIMARY KEY (exchange, queue, type)
);

-- Copies deleted rows of the outbox. Only those that Tidings has sent are promised, and keep their bodies.
create function archive_copy()
    returns trigger
    language plpgsql
    set search_path = tidings set jit = off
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

-- Registers a transaction that adds messages. Its lock holds the time, so no list passes a message that commits late.
create function archive_enter()
    returns void
    language plpgsql
    set search_path = tidings
as $$
begin
    perform pg_advisory_xact_lock_shared(
        'archive'::regclass::oid::int, (floor(extract(epoch from clock_timestamp())) - 1700000000)::int);
end $$;

-- Blanks the plain bodies of erased persons in a part of the archive. Returns whether a further part follows.
create function archive_erase()
    returns boolean
    language plpgsql
    set search_path = tidings set jit = off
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

-- Reads a page of the archive, and returns its promised messages of one exchange, or those that go straight to a queue.
-- A linked event counts as created at its stamp, which has the order of the commits.
-- Each row tells how far the page has read. A page without such messages gives one row without a message.
create function archive_list(of_queue text, of_exchange text, after timestamptz, until timestamptz, page_rows integer)
    returns TABLE(reached timestamptz, sent_at timestamptz, lane smallint, id bigint, created_at timestamptz,
        routing_key text, must_route boolean, source text, message_id text, type text, "time" timestamptz,
        bytes integer, subject text, is_linked boolean)
    language plpgsql stable
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Raises the highest positions of a queue, and returns those from before.
create function archive_note(of_queue text, of_exchange text, patterns text[], positions timestamptz[])
    returns TABLE(pattern text, reached timestamptz)
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
#variable_conflict use_column
begin
    perform set_config('synchronous_commit', 'off', true);
    return query select r.pattern, r.reached from archive_reader r where r.queue = of_queue and r.exchange = of_exchange;
    insert into archive_reader as r select of_queue, of_exchange, p.* from unnest(patterns, positions) p order by 3
        on conflict (queue, exchange, pattern) do update set reached = excluded.reached where r.reached < excluded.reached;
end $$;

-- Stores the settings. For the first running instance, it also seals and keeps the archive, and returns what it has.
create function archive_report(me text, my_source text, keep interval, size bigint, bodiless text[], settles interval)
    returns jsonb
    language plpgsql
    set search_path = tidings set enable_seqscan = off set jit = off set lock_timeout = 5s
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

-- Takes the messages that are old enough, and below each open transaction, into the steps and the types. Returns the
-- position up to which no message can appear any more.
create function archive_seal(settles interval)
    returns timestamptz
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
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

-- Deletes some messages that are too old, or beyond the size. Returns whether more are due. Indexes, free space in the
-- pages and deleted rows need the last third of the size.
create function archive_upkeep()
    returns boolean
    language plpgsql
    set search_path = tidings set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off set lock_timeout = 5s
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
