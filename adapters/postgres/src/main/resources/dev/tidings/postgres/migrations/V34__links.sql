-- Links, by which each event names its predecessor (ADR 56). This migration is a part of the one stop.

lock table outbox, scheduled in access exclusive mode;

-- The link of each subject's last event. Its row is also the subject's lock.
create table outbox_subject (
    source  text not null,
    subject text not null,
    -- The value of the header. Empty while the row only locks a new subject.
    link    text not null,
    -- A day, so that most updates leave the indexes alone.
    used_on date not null default current_date,
    primary key (source, subject)
) with (fillfactor = 70, autovacuum_vacuum_cost_delay = 0);

-- Finds old rows to delete.
create index outbox_subject_used_on on outbox_subject (used_on);

-- The link of each recent event, in case its id is published again.
create table outbox_link (
    message_id text not null,
    -- A hash of source, subject, exchange and routing key.
    scope      bigint not null,
    expires_at timestamptz not null,
    link       text not null,
    primary key (message_id, scope)
) with (autovacuum_vacuum_cost_delay = 0);

-- Finds old rows to delete.
create index outbox_link_expires_at on outbox_link (expires_at);

alter table outbox
    -- The transaction at whose commit the row gets its link. Null afterwards.
    add column unlinked_in xid8,
    -- For such a row, whether its transaction has made the message's id.
    add column has_new_id boolean;

-- Finds the rows that a transaction must link.
create index outbox_unlinked on outbox (unlinked_in) where unlinked_in is not null;

alter table scheduled
    -- Whether the message gets a link when it is due. Null in rows of preview 6, where each event with a subject does.
    add column is_linked boolean;

-- Returns a text as one word of a link.
create function outbox_link_word(value text) returns text language sql immutable as $$
    select replace(replace(value, '%', '%25'), ' ', '%20')
$$;

-- Returns the stamp of a subject's next event.
create function outbox_link_stamp(last_link text) returns text language sql as $$
    select greatest((date_part('epoch', clock_timestamp()) * 1000000)::bigint,
                    nullif(split_part(last_link, ' ', 2), '')::bigint + 1)::text
$$;

-- A link has the subject, and then four words for each event, the newest first. They are stamp, id, exchange and routing
-- key. Returns the words that the next link keeps: the last event of the newest 16 routes.
create function outbox_link_kept(last_link text)
    returns text
    language plpgsql immutable
as $$
declare
    words constant text[] := string_to_array(last_link, ' ');
    kept text := '';
    routes int := 0;
begin
    for i in 2..cardinality(words) by 4 loop
        continue when i > 2 and words[i + 2] = words[4] and words[i + 3] = words[5];
        kept := kept || ' ' || words[i] || ' ' || words[i + 1] || ' ' || words[i + 2] || ' ' || words[i + 3];
        routes := routes + 1;
        exit when routes = 16;
    end loop;
    return kept;
end $$;

-- Locks subjects until the transaction ends. All transactions lock in one order, so they cannot deadlock here.
create function outbox_lock_subjects(sources text[], subjects text[])
    returns void
    language plpgsql
    set search_path from current
as $$
begin
    insert into outbox_subject as l (source, subject, link)
    select distinct s.source, s.subject, '' from unnest(sources, subjects) s (source, subject) order by 1, 2
        on conflict (source, subject) do update set link = l.link where false;
end $$;

-- Locks a subject, and returns the link of its next event. An id that is published again gets its first link, and
-- leaves the subject alone. Otherwise a follower would take the first copy for its predecessor. Most ids are new, and
-- are never published again, so they are kept only for an hour.
create function outbox_link_event(of_source text, of_subject text, of_id text, of_exchange text, of_key text,
        is_new_id boolean)
    returns text
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    head constant text := outbox_link_word(of_subject) || ' ';
    route constant text := ' ' || outbox_link_word(of_exchange) || ' ' || outbox_link_word(of_key);
    own constant text := ' ' || outbox_link_word(of_id) || route;
    own_scope constant bigint := hashtextextended(of_source || ' ' || head || route, 0);
    made text;
begin
    -- The events that this transaction has published through a join come first.
    if pg_trigger_depth() = 0 and exists (select from outbox o where o.unlinked_in = pg_current_xact_id()) then
        set constraints outbox_link_at_commit immediate;
    end if;
    if not is_new_id then
        perform outbox_lock_subjects(array[of_source], array[of_subject]);
        select l.link into made from outbox_link l where l.message_id = of_id and l.scope = own_scope;
        if found then
            return made;
        end if;
    end if;
    insert into outbox_subject as l (source, subject, link)
    values (of_source, of_subject, head || outbox_link_stamp('') || own)
        on conflict (source, subject) do update
       set link = head || outbox_link_stamp(l.link) || own || outbox_link_kept(l.link), used_on = current_date
    returning l.link into made;
    insert into outbox_link (message_id, scope, expires_at, link)
    values (of_id, own_scope, now() + case when is_new_id then interval '1 hour' else interval '8 days' end, made);
    return made;
end $$;

-- Returns the headers of a row with its link.
create function outbox_linked_headers(headers json, link text) returns json language sql stable as $$
    select case when headers is null then json_build_object('tidings-link', link)
                else (headers::jsonb || jsonb_build_object('tidings-link', link))::json end
$$;

-- Links all rows of a transaction whose commit Tidings does not see. The trigger of its first row does the work.
--
-- If another transaction has committed a later row of the subject meanwhile, the rows get new ids. So the events leave
-- in the order of their links.
create function outbox_link_at_commit()
    returns trigger
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set jit = off
as $$
declare
    own record;
begin
    perform from outbox o where o.lane = new.lane and o.id = new.id and o.unlinked_in is not null;
    if not found then
        return null;
    end if;
    perform outbox_lock_subjects(array_agg(o.source), array_agg(o.subject))
       from outbox o where o.unlinked_in = new.unlinked_in;
    for own in
        with unlinked as materialized (
            select o.ctid as place, o.lane, o.id, o.source, o.subject, o.message_id, o.exchange, o.routing_key, o.has_new_id
              from outbox o where o.unlinked_in = new.unlinked_in)
        select u.*, u.subject in (
                   select later.subject
                     from (select lane, min(id) as id from unlinked group by lane) first
                    cross join lateral (select o.subject from outbox o
                                         where o.lane = first.lane and o.id > first.id
                                           and o.headers ->> 'tidings-link' is not null offset 0) later) as is_overtaken
          from unlinked u order by u.lane, u.id
    loop
        update outbox o
           set unlinked_in = null,
               id = case when own.is_overtaken then nextval(('outbox_id_' || o.lane)::regclass) else o.id end,
               headers = outbox_linked_headers(o.headers,
                   outbox_link_event(own.source, own.subject, own.message_id, own.exchange, own.routing_key, own.has_new_id))
         where o.ctid = own.place;
    end loop;
    return null;
end $$;

create constraint trigger outbox_link_at_commit after insert on outbox initially deferred
    for each row when (new.unlinked_in = pg_current_xact_id()) execute function outbox_link_at_commit();

-- Bulk loaders turn ordinary triggers off. A row that logical replication brings names another transaction.
alter table outbox enable always trigger outbox_link_at_commit;

-- Deletes up to 10,000 expired links, and as many subjects that have had no event for a week. Returns their number.
create function outbox_links_forget()
    returns integer
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off
as $$
declare
    links int;
    subjects int;
begin
    delete from outbox_link where ctid = any(array(
        select l.ctid from outbox_link l where l.expires_at < now() limit 10000 for update skip locked));
    get diagnostics links = row_count;
    delete from outbox_subject where ctid = any(array(
        select s.ctid from outbox_subject s where s.used_on < current_date - 8 limit 10000 for update skip locked));
    get diagnostics subjects = row_count;
    return links + subjects;
end $$;

-- Moves due messages to the outbox, in order. Only one instance does this at a time, because two would mix up the ids
-- of a subject. Another instance moves nothing meanwhile. The move ends with the message that brings it to 1 MiB.
--
-- A message is skipped while a transaction cancels it. If that transaction rolls back, the message moves later, and may
-- come after newer ones of its subject. As in the outbox, the transaction gets its own id before it draws ids for rows.
--
-- from_due skips rows that are due before it. The caller has checked them recently, and an old snapshot may keep many
-- deleted ones in the index. Returns the time of this check and the time when the next message is due.
create or replace function scheduled_move(row_limit integer, from_due timestamptz default '-infinity'::timestamptz)
    returns table (moved integer, looked_at timestamptz, next_due timestamptz)
    language plpgsql
    set search_path from current set plan_cache_mode = force_generic_plan set enable_seqscan = off
        set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off
as $$
#variable_conflict use_column
declare
    count int := 0;
    -- A variable, because a comparison with a volatile function cannot use an index.
    by_now timestamptz := clock_timestamp();
begin
    if exists (select from scheduled where due_at >= from_due and due_at <= by_now)
            and pg_try_advisory_xact_lock(hashtext('tidings scheduled'), 'scheduled'::regclass::oid::int) then
        perform pg_current_xact_id();
        with due as materialized (
            select s.ctid as place, s.due_at, s.seq, octet_length(s.body) as size from scheduled s
             where s.due_at >= from_due and s.due_at <= by_now
             order by s.due_at, s.seq limit row_limit for update skip locked),
        measured as (select place, sum(size) over (order by due_at, seq rows unbounded preceding) - size as bytes_before from due),
        gone as (
            -- By ctid, which is stable while the rows are locked. The planner might turn a join into a scan of all
            -- rows.
            delete from scheduled s where s.ctid = any(array(select place from measured where bytes_before < 1048576))
            returning s.*)
        insert into outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers, unlinked_in, has_new_id)
        select g.lane, nextval(('outbox_id_' || g.lane)::regclass), g.subject, g.must_route, g.exchange, g.routing_key,
               g.message_id, g.source, g.type, g.time, g.media_type, g.correlation_id, g.traceparent, g.tracestate, g.body, g.headers,
               case when coalesce(g.is_linked, not g.must_route and g.subject not like 'tidings:after:%')
                    then pg_current_xact_id() end, false
          from (select * from gone order by due_at, seq) g;
        get diagnostics count = row_count;
    end if;
    return query select count, by_now, (select due_at from scheduled where due_at >= from_due order by due_at limit 1);
end $$;

create or replace function store_last_migration() returns int language sql immutable as 'select 34';

-- A role has the same rights on the new objects as on their like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on outbox_subject, outbox_link to %s', a.privilege_type,
                      case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'outbox'::regclass
        union all
        select format('grant execute on function outbox_link_word, outbox_link_stamp, outbox_link_kept, outbox_lock_subjects,
                       outbox_link_event, outbox_linked_headers, outbox_link_at_commit, outbox_links_forget to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'unhandled_settle(bigint, bigint)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;
