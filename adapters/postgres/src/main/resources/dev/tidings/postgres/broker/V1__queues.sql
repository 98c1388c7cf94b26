-- Queues in PostgreSQL (ADR 34). Services of different releases share this schema.
--
-- Each queue has two advisory locks: its id for publishing, and its negated id for consuming. A transaction takes them
-- in the order of the queues. All functions need READ COMMITTED, because they read after they have waited for a lock.

create table {schema}.exchange (
    name text primary key
);

create table {schema}.queue (
    name       text primary key,
    id         bigint not null default abs(hashtextextended(gen_random_uuid()::text, 0) / 2),
    -- As it was last declared. Only a move to another broker needs it.
    is_ordered boolean not null default false
);

create table {schema}.binding (
    exchange   text not null,
    pattern    text not null,
    queue      bigint not null,
    -- Matches a dot and the routing key. Null if the pattern has no wildcard.
    expression text,
    primary key (exchange, pattern, queue)
);

-- The ids of a queue have no gaps, and become visible in their order. An ack deletes the row.
create table {schema}.message (
    queue        bigint not null,
    id           bigint not null,
    published_at timestamptz not null default clock_timestamp(),
    exchange     text not null,
    routing_key  text not null,
    properties   text not null,
    body         bytea not null,
    primary key (queue, id)
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0);

-- Two rows for each queue: the last id that was published, and the last that a consumer has taken. The id is part of
-- the key, so a backward scan finds the current version first, however many an old snapshot keeps.
create table {schema}.mark (
    queue    bigint not null,
    is_taken boolean not null,
    id       bigint not null,
    primary key (queue, is_taken, id)
) with (autovacuum_vacuum_cost_delay = 0);

-- The lease of a client. A crash and a failover empty an unlogged table, so no session outlives commits that were lost.
-- The time comes first in the key, so that a lookup skips old versions.
create unlogged table {schema}.session (
    expires_at timestamptz not null,
    id         uuid not null,
    primary key (expires_at, id)
);

create table {schema}.consumer (
    queue        bigint not null,
    id           uuid not null,
    session      uuid not null,
    -- Rises with each consumer of the queue.
    turn         bigint not null,
    -- It waits for all earlier consumers, and later ones wait for it.
    is_exclusive boolean not null,
    -- The queue ends with it.
    is_temporary boolean not null,
    primary key (queue, id)
);

-- Each message up to the mark is either here or in "returned".
create table {schema}.taken (
    consumer uuid not null,
    id       bigint not null,
    primary key (consumer, id)
) with (autovacuum_vacuum_cost_delay = 0);

-- Messages that a consumer has not settled. They are delivered before all others.
create table {schema}.returned (
    queue bigint not null,
    id    bigint not null,
    primary key (queue, id)
);

-- Has a row after a move to another broker. Clients then refuse the schema, because nobody would get their messages.
create table {schema}.moved (
    at timestamptz primary key default now()
);

-- Returns null for a queue that is gone.
create function {schema}.mark_of(of_queue bigint, taken boolean) returns bigint language plpgsql stable
    set enable_sort = off as $$
begin
    return (select m.id from {schema}.mark m where m.queue = of_queue and m.is_taken = taken order by m.id desc limit 1);
end $$;

create function {schema}.is_alive(of_session uuid) returns boolean language plpgsql stable as $$
begin
    return exists (select from {schema}.session s where s.expires_at > statement_timestamp() and s.id = of_session);
end $$;

-- Returns whether it is a consumer's turn, or null if the consumer is gone.
create function {schema}.is_active(of_queue bigint, of_consumer uuid) returns boolean language plpgsql stable as $$
begin
    return (select (select true from {schema}.consumer e
                     where e.queue = of_queue and e.turn < c.turn and (e.is_exclusive or c.is_exclusive) limit 1) is null
              from {schema}.consumer c where c.queue = of_queue and c.id = of_consumer);
end $$;

-- A client that freezes before its commit must not keep the lock.
create function {schema}.hold_lock(key bigint) returns void language plpgsql as $$
begin
    if current_setting('transaction_isolation') not like 'read %' then
        raise serialization_failure using message = 'the queues need READ COMMITTED';
    end if;
    perform set_config('idle_in_transaction_session_timeout', '5s', true), pg_advisory_xact_lock(key);
end $$;

create function {schema}.declare_topology(exchanges text[], queues text[], ordered text[], bound_exchanges text[],
                                          bound_queues text[], patterns text[], expressions text[])
    returns void language plpgsql as $$
begin
    perform hold_lock(hashtextextended('declare {schema}', 0));
    insert into exchange select unnest(exchanges) on conflict do nothing;
    with added as (insert into queue (name) select unnest(queues) on conflict do nothing returning id)
    insert into mark select a.id, unnest(array[false, true]), 0 from added a;
    update queue q set is_ordered = not q.is_ordered where q.name = any(queues) and q.is_ordered <> (q.name = any(ordered));
    insert into binding
    select b.exchange, b.pattern, (select q.id from queue q where q.name = b.queue), b.expression
      from unnest(bound_exchanges, bound_queues, patterns, expressions) b(exchange, queue, pattern, expression)
        on conflict do nothing;
end $$;

-- Deletes a queue with its bindings and messages. A running subscriber declares it again.
create function {schema}.drop_queue(of_name text) returns boolean language plpgsql as $$
declare
    dropped constant bigint := (select q.id from queue q where q.name = of_name);
    gone uuid;
begin
    if dropped is null then return false; end if;
    perform hold_lock(-dropped), hold_lock(dropped);
    for gone in delete from consumer c where c.queue = dropped returning c.id loop
        delete from taken t where t.consumer = gone;
    end loop;
    delete from returned r where r.queue = dropped;
    delete from message m where m.queue = dropped;
    delete from mark m where m.queue = dropped;
    delete from binding b where b.queue = dropped;
    delete from queue q where q.name = of_name and q.id = dropped;
    return true;
end $$;

-- Returns a row for each queue, with the numbers of its messages, counted from 1. "is_remote" says that another session
-- consumes it. The row without a queue has the messages whose exchange is missing.
create function {schema}.publish(of_session uuid, exchanges text[], keys text[], all_properties text[], bodies bytea[])
    returns table (target bigint, numbers int[], is_remote boolean) language plpgsql as $$
declare
    last bigint;
begin
    -- The publisher deletes its copy after the answer, perhaps in another database.
    if current_setting('synchronous_commit') = 'off' then perform set_config('synchronous_commit', 'on', true); end if;
    for target, numbers in
        select t.queue, array_agg(distinct n.number)
          from (select m.exchange, m.key, array_agg(m.number::int) as numbers
                  from unnest(exchanges, keys) with ordinality m(exchange, key, number) group by 1, 2) r,
               lateral (select b.queue from binding b
                         where b.exchange = r.exchange and coalesce('.' || r.key ~ b.expression, b.pattern = r.key)
                        union all
                        select q.id from queue q where r.exchange = '' and q.name = r.key
                        union all
                        select null where r.exchange <> '' and not exists (select from exchange e where e.name = r.exchange)
                        offset 0) t,
               unnest(r.numbers) n(number)
         group by t.queue order by t.queue
    loop
        if target is not null then
            perform hold_lock(target);
            last := mark_of(target, false);
            continue when last is null;
            insert into message (queue, id, exchange, routing_key, properties, body)
            select target, last + array_position(numbers, m.number::int), m.exchange, m.key, m.properties, m.body
              from unnest(exchanges, keys, all_properties, bodies) with ordinality m(exchange, key, properties, body, number)
             where m.number = any(numbers);
            update mark m set id = last + cardinality(numbers) where m.queue = target and not m.is_taken and m.id = last;
            is_remote := exists (select from consumer c where c.queue = target and c.session <> of_session);
        end if;
        return next;
    end loop;
end $$;

-- Returns the id of the queue, or null if it is missing. With bindings, even none, it creates a temporary queue, unless
-- one of their exchanges is missing.
create function {schema}.subscribe(of_session uuid, new_consumer uuid, of_name text, exclusive boolean,
                                   exchanges text[], patterns text[], expressions text[]) returns bigint language plpgsql as $$
declare
    found_queue bigint;
begin
    perform set_config('synchronous_commit', 'off', true);
    if exchanges <@ array(select e.name from exchange e where e.name = any(exchanges)) then
        perform declare_topology('{}', array[of_name], '{}', exchanges, array_fill(of_name, array[cardinality(exchanges)]),
                                 patterns, expressions);
    end if;
    found_queue := (select q.id from queue q where q.name = of_name);
    perform hold_lock(-found_queue);
    if mark_of(found_queue, true) is null then return null; end if;
    insert into consumer
    select found_queue, new_consumer, of_session, coalesce(max(c.turn), 0) + 1, exclusive, exchanges is not null
      from consumer c where c.queue = found_queue;
    return found_queue;
end $$;

-- Ends a consumer, and returns all its unsettled messages together.
create function {schema}.unsubscribe(of_queue bigint, of_consumer uuid) returns void language plpgsql as $$
declare
    ends_queue boolean;
begin
    perform set_config('synchronous_commit', 'off', true), hold_lock(-of_queue);
    delete from consumer c where c.queue = of_queue and c.id = of_consumer returning c.is_temporary into ends_queue;
    with unsettled as (delete from taken t where t.consumer = of_consumer returning t.id)
    insert into returned select of_queue, u.id from unsettled u;
    if ends_queue then perform drop_queue(q.name) from queue q where q.id = of_queue; end if;
end $$;

-- Takes up to this many messages, returned ones first. The caller holds the queue's lock.
create function {schema}.take(of_queue bigint, of_consumer uuid, wanted int, out ids bigint[], out redelivered int)
    language plpgsql as $$
declare
    first constant bigint := {schema}.mark_of(of_queue, true);
    last bigint;
begin
    ids := array(select r.id from {schema}.returned r where r.queue = of_queue order by r.id limit wanted);
    redelivered := cardinality(ids);
    if redelivered > 0 then
        delete from {schema}.returned r where r.queue = of_queue and r.id between ids[1] and ids[redelivered];
    end if;
    last := least({schema}.mark_of(of_queue, false), first + wanted - redelivered);
    if last > first then
        update {schema}.mark m set id = last where m.queue = of_queue and m.is_taken and m.id = first;
        ids := ids || array(select generate_series(first + 1, last));
    end if;
    if cardinality(ids) > 0 then insert into {schema}.taken select of_consumer, unnest(ids); end if;
end $$;

-- Returns those of the ids that the consumer had. PostgreSQL 15 may apply "id = any(…)" as a filter on all its rows,
-- so each id has its own lookup.
create function {schema}.untake(of_consumer uuid, ids bigint[]) returns setof bigint language plpgsql as $$
begin
    return query
    delete from {schema}.taken t
     where t.ctid = any(array(select (select o.ctid from {schema}.taken o where o.consumer = of_consumer and o.id = k.id)
                                from unnest(ids) k(id)))
    returning t.id;
end $$;

-- Settles and takes messages for several consumers, which come in the order of their queues. Acks and requeues are
-- arrays as text. Returns one row for each consumer; its ids are null if it is gone. The first "redelivered" ids were
-- delivered before. The answer has no bodies, because a client that does not read it would keep the locks.
create function {schema}.settle_and_take(of_session uuid, queues bigint[], consumers uuid[], acks text[], requeues text[],
                                         wanted int[]) returns table (ids bigint[], redelivered int) language plpgsql as $$
declare
    alive constant boolean := is_alive(of_session);
    active boolean;
begin
    perform set_config('synchronous_commit', 'off', true);
    for i in 1 .. cardinality(queues) loop
        perform hold_lock(-queues[i]);
        active := case when alive then is_active(queues[i], consumers[i]) end;
        if alive and acks[i] <> '{}' then
            delete from message m
             where m.ctid = any(array(select (select o.ctid from message o where o.queue = queues[i] and o.id = k.id)
                                        from untake(consumers[i], acks[i]::bigint[]) k(id)));
        end if;
        if alive and requeues[i] <> '{}' then
            insert into returned select queues[i], untake(consumers[i], requeues[i]::bigint[]);
        end if;
        ids := case when active is not null then '{}'::bigint[] end;
        redelivered := 0;
        if active and wanted[i] > 0 then
            select t.ids, t.redelivered into ids, redelivered from take(queues[i], consumers[i], wanted[i]) t;
        end if;
        return next;
    end loop;
end $$;

-- Returns a row for each id in turn, and ends after 4 MB. The row is null if a person has deleted the message. It fails
-- without the session, because another server may have other messages under these ids.
create function {schema}.read_messages(of_session uuid, queues bigint[], ids bigint[])
    returns table (exchange text, routing_key text, properties text, body bytea) language plpgsql stable as $$
declare
    bytes bigint := 0;
begin
    if not is_alive(of_session) then raise connection_does_not_exist using message = 'the session has ended'; end if;
    for exchange, routing_key, properties, body in
        select m.exchange, m.routing_key, m.properties, m.body
          from unnest(queues, ids) k(queue, id)
               left join lateral (select * from message m where m.queue = k.queue and m.id = k.id limit 1) m on true
    loop
        return next;
        bytes := bytes + coalesce(octet_length(body) + octet_length(properties), 0);
        exit when bytes > 4000000;
    end loop;
end $$;

-- Ends a client's last session, and begins its next one. Either may be null.
create function {schema}.replace_session(ended uuid, begun uuid, lease_ms int) returns void language plpgsql as $$
begin
    delete from session s where s.ctid = any(array(
        select o.ctid from session o where o.id = ended or o.expires_at <= statement_timestamp() for update skip locked));
    if begun is not null then insert into session values (clock_timestamp() + lease_ms * interval '1 ms', begun); end if;
end $$;

create function {schema}.orphans() returns setof {schema}.consumer language plpgsql stable as $$
begin
    return query select * from {schema}.consumer c
                  where c.session <> all(array(select s.id from {schema}.session s where s.expires_at > statement_timestamp()));
end $$;

-- Ends consumers whose session has ended. Returns whether more may be left: the server's table of locks is small.
create function {schema}.release_orphans() returns boolean language plpgsql as $$
declare
    orphan record;
begin
    for orphan in select o.queue, o.id from orphans() o order by o.queue limit 64 loop
        perform unsubscribe(orphan.queue, orphan.id);
    end loop;
    return found;
end $$;

-- Renews a lease, and waits for no lock. Returns no row if the session has ended. "due" has the numbers of the consumers
-- that can take messages, or are gone. So a lost notification only delays a message.
create function {schema}.heartbeat(of_session uuid, lease_ms int, queues bigint[], consumers uuid[])
    returns table (due int[], has_orphans boolean) language plpgsql as $$
begin
    perform set_config('synchronous_commit', 'off', true);
    update session s set expires_at = clock_timestamp() + lease_ms * interval '1 ms'
     where s.expires_at > statement_timestamp() and s.id = of_session;
    if not found then return; end if;
    due := array(select k.number from unnest(queues, consumers) with ordinality k(queue, consumer, number)
                  where case is_active(k.queue, k.consumer)
                            when true then mark_of(k.queue, false) > mark_of(k.queue, true)
                                           or (select true from returned r where r.queue = k.queue limit 1)
                            when false then false
                            else true end);
    has_orphans := exists (select from orphans());
    return next;
end $$;

-- Describes these queues, or all. "waiting" counts the messages that no consumer has, and "age" is that of the first.
create function {schema}.depths(names text[] default null)
    returns table (name text, waiting bigint, age interval, consumers int, is_temporary boolean) language plpgsql stable as $$
begin
    return query
    select q.name, mark_of(q.id, false) - mark_of(q.id, true) + r.count,
           (select statement_timestamp() - m.published_at from message m
             where m.queue = q.id and m.id = coalesce(r.first, mark_of(q.id, true) + 1)),
           c.count::int, coalesce(c.is_temporary, false)
      from queue q,
           lateral (select count(*), min(r.id) as first from returned r where r.queue = q.id) r,
           -- A standby cannot read the sessions.
           lateral (select count(*) filter (where case when pg_is_in_recovery() then true else is_alive(c.session) end),
                           bool_or(c.is_temporary) as is_temporary
                      from consumer c where c.queue = q.id) c
     where names is null or q.name = any(names);
end $$;

-- Names what keeps vacuum from removing settled messages, if that has lasted for many transactions.
create function {schema}.old_snapshot() returns table (holder text, transactions int) language sql stable as $$
    select * from (select 'the session with pid ' || pid, greatest(age(backend_xmin), age(backend_xid)) from pg_stat_activity
                    where usesysid is not null and (datname = current_database() or datname is null or backend_xid is not null)
                   union all
                   select 'the replication slot ' || slot_name, age(xmin) from pg_replication_slots
                   union all
                   select 'the prepared transaction ' || gid, age(transaction) from pg_prepared_xacts) s(holder, transactions)
     where transactions > 100000 order by transactions desc limit 1
$$;

-- Queues are usually empty when they are analyzed. These settings keep the plans on the keys. They also apply to the
-- functions that the listed ones call.
do $$
declare
    entry text;
begin
    foreach entry in array array['declare_topology', 'drop_queue', 'publish', 'subscribe', 'unsubscribe', 'settle_and_take',
                                'read_messages', 'replace_session', 'release_orphans', 'heartbeat', 'depths'] loop
        execute format('alter function {schema}.%I set search_path = {schema}, pg_temp set enable_seqscan = off'
                       ' set enable_bitmapscan = off set jit = off'
                       ' set plan_cache_mode = force_generic_plan', entry);
    end loop;
end $$;

create function {schema}.broker_version() returns int language sql stable as 'select 1';
