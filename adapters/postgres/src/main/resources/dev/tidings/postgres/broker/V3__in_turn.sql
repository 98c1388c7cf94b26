-- An exclusive consumer gets messages from its own process without a row (ADR 43). Clients also work without this.

-- Returns the argument "handed" for publish_and_take. For each consumer, that is its "offered" messages if nothing can
-- come before them: it is its turn, and it has taken all rows. A row of another instance may not be announced yet.
--
-- A message that goes to another queue too needs its row. That subscriber may answer it at once, and after a crash the
-- answer would come first.
create or replace function {schema}.in_turn(of_session uuid, exchanges text[], keys text[], queues bigint[], consumers uuid[],
                                            handed text[], offered text[])
    returns text[] language plpgsql stable
    set search_path = {schema}, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off
    set plan_cache_mode = force_generic_plan as $$
begin
    for i in 1 .. cardinality(queues) loop
        continue when offered[i] = '{}';
        if is_alive(of_session) and is_active(queues[i], consumers[i]) and mark_of(queues[i], false) = mark_of(queues[i], true)
           and (select true from returned r where r.queue = queues[i] limit 1) is null
           and (select true from unnest(exchanges, keys) m(exchange, key)
                 where (select bool_or(b.queue = queues[i]) and bool_or(b.queue <> queues[i]) from binding b
                         where b.exchange = m.exchange and coalesce('.' || m.key ~ b.expression, b.pattern = m.key))
                 limit 1) is null then
            handed[i] := offered[i];
        end if;
    end loop;
    return handed;
end $$;

create or replace function {schema}.broker_version() returns int language sql stable as 'select 3';
