-- Shorter ways from a publisher to the consumers in its own process (ADR 43). Clients also work without them.

-- Does what "publish" does, and treats the listed queues specially. "handed" has the numbers of the messages that their
-- consumer has got from memory, as an array in a text: they get no row. The consumer takes the others at once if it has
-- room for all, if it is its turn, and if nothing waits. Their ids then count up from "first_taken".
--
-- It only tries the lock for consuming, which others take before that for publishing.
create or replace function {schema}.publish_and_take(of_session uuid, exchanges text[], keys text[], all_properties text[], bodies bytea[],
                                          queues bigint[], consumers uuid[], handed text[], rooms int[])
    returns table (target bigint, numbers int[], is_remote boolean, written int[], first_taken bigint) language plpgsql
    set search_path = {schema}, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off
    set plan_cache_mode = force_generic_plan as $$
declare
    own int;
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
        own := array_position(queues, target);
        written := numbers;
        is_remote := exists (select from consumer c where c.queue = target and c.session <> of_session);
        first_taken := null;
        if handed[own] <> '{}' then
            written := array(select unnest(numbers) except select unnest(handed[own]::int[]) order by 1);
        end if;
        if target is not null and written <> '{}' then
            perform hold_lock(target);
            last := mark_of(target, false);
            continue when last is null;
            insert into message (queue, id, exchange, routing_key, properties, body)
            select target, last + array_position(written, m.number::int), m.exchange, m.key, m.properties, m.body
              from unnest(exchanges, keys, all_properties, bodies) with ordinality m(exchange, key, properties, body, number)
             where m.number = any(written);
            update mark m set id = last + cardinality(written) where m.queue = target and not m.is_taken and m.id = last;
            if (case when rooms[own] >= cardinality(written) then pg_try_advisory_xact_lock(-target) end) then
                update mark m set id = last + cardinality(written)
                 where m.queue = target and m.is_taken and m.id = last
                   and is_alive(of_session) and is_active(target, consumers[own])
                   and (select true from returned r where r.queue = target limit 1) is null
                returning last + 1 into first_taken;
            end if;
            if first_taken is not null then
                insert into taken select consumers[own], generate_series(first_taken, last + cardinality(written));
            end if;
        end if;
        return next;
    end loop;
end $$;

-- Stores messages that a consumer has got from memory, and has not settled. They count as taken, or as returned if the
-- consumer is gone. Returns the first of their ids, or null if the queue is gone.
--
-- The ids are negative, so they lie below both marks. Each transaction has 1,024 of its own.
create or replace function {schema}.keep_handed(of_queue bigint, of_consumer uuid, exchanges text[], keys text[], all_properties text[],
                                     bodies bytea[]) returns bigint language plpgsql
    set search_path = {schema}, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off
    set plan_cache_mode = force_generic_plan as $$
declare
    first bigint;
begin
    if current_setting('synchronous_commit') = 'off' then perform set_config('synchronous_commit', 'on', true); end if;
    perform hold_lock(-of_queue);
    if mark_of(of_queue, true) is null then return null; end if;
    first := pg_current_xact_id()::text::bigint * 1024 - (1::bigint << 62);
    insert into message (queue, id, exchange, routing_key, properties, body)
    select of_queue, first + m.number - 1, m.exchange, m.key, m.properties, m.body
      from unnest(exchanges, keys, all_properties, bodies) with ordinality m(exchange, key, properties, body, number);
    if is_active(of_queue, of_consumer) is null then
        insert into returned select of_queue, generate_series(first, first + cardinality(keys) - 1);
    else
        insert into taken select of_consumer, generate_series(first, first + cardinality(keys) - 1);
    end if;
    return first;
end $$;

create or replace function {schema}.broker_version() returns int language sql stable as 'select 2';
