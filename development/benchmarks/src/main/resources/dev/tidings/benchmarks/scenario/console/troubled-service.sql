-- The rows of a busy service after a long incident: 100 times {unit}. An empty line ends a statement, and the
-- statements may run in any order. Order n has the same subject and correlation id in all tables and services.

-- Of 15 rows, 9 are dead letters, 1 is discarded, 4 wait for a retry, and 1 waits behind the last of those.
-- One of four queues has most of them. The retries of another are overdue.
insert into {schema}.unhandled
    (queue, state, source, message_id, time, type, subject, correlation_id, blocks, leads, due_at, attempts, ended,
     came_at, first_failure, last_failure, reason, detail, exception, stack, exchange, routing_key, properties, body,
     discarded_at, discard_reason)
select '{schema}.' || queue, state, 'urn:shop', bench.id(1, i), at, 'order.' || queue, 'order-' || n, bench.id(0, n),
       i % 15 >= 13, i % 15 = 13,
       case when state = 'RETRY' then case queue when 'paid' then at else now() + interval '1 day' + (now() - at) end end,
       tries, tries, at, failed, failed, case when tries > 0 then 'handler-failed' end,
       case when tries > 0 then 'order-' || n || ' was refused' end,
       case when tries > 0 then (array['java.net.SocketTimeoutException', 'java.lang.IllegalStateException',
                                       'shop.OutOfStockException'])[1 + i % 7 % 3] end,
       case when tries > 0 then repeat(E'\tat shop.orders.OrderHandler.handle(OrderHandler.java:42)\n', 8) end,
       'order.events', 'order.' || queue, '{"contentType": "application/cloudevents+json"}', bench.body(n),
       case when state = 'DISCARDED' then at end, case when state = 'DISCARDED' then 'a test order' end
  from (select *, case when tries > 0 then at end as failed
          from (select i, case when i % 15 = 14 then i - 1 else i end as n,
                       now() - interval '2 days' * (1 - i / (30.0::float8 * {unit})) as at,
                       case i / 15 % 10 when 1 then 'paid' when 2 then 'packed' when 3 then 'returned' else 'placed' end as queue,
                       case when i % 15 < 9 then 'DEAD' when i % 15 = 9 then 'DISCARDED'
                            when i % 15 < 14 then 'RETRY' else 'BEHIND' end as state,
                       case when i % 15 < 10 then 5 when i % 15 < 14 then 2 else 0 end as tries
                  from generate_series(1, 30 * {unit}) i) r) r

-- Five entries for each order, within the last six days.
insert into {schema}.message_history (day, at, message_id, correlation_id, causation_id, type, subject, event, place, attempt)
select extract(epoch from at)::bigint / 86400 % 8, at, bench.id(2 + i % 5 / 2, i / 5), bench.id(0, i / 5),
       case when i % 5 > 1 then bench.id(1 + i % 5 / 2, i / 5) end,
       (array['order.placed', 'order.paid', 'order.packed'])[1 + i % 5 / 2], 'order-' || i / 5,
       case i % 5 % 2 when 0 then 'PUBLISHED' else 'HANDLED' end,
       case i % 5 % 2 when 0 then 'order.events:order.placed' else '{schema}.placed' end, i % 5 % 2
  from (select i, now() - interval '6 days' * (1 - i / (20.0::float8 * {unit})) as at
          from generate_series(1, 20 * {unit}) i) r

-- Eight events in each stream.
insert into {schema}.event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, data)
select i + 1, (array['order', 'order', 'invoice', 'customer'])[1 + i / 8 % 4], 'order-' || i / 8, i % 8 + 1, bench.id(5, i),
       'urn:shop', 'order.changed-' || i % 8, 'urn:tidings:schema:order.changed:1.0.0',
       now() - interval '30 days' * (1 - i / (16.0::float8 * {unit})), bench.id(0, i / 8), convert_from(bench.body(i / 8), 'UTF8')
  from generate_series(0, 16 * {unit} - 1) i

-- Of 100 sagas, 80 are completed, 5 compensated, 12 running (1 of them failing), 1 compensating and 2 stuck.
insert into {schema}.saga (id, name, version, key, status, state, progress, due_at, correlation_id, revision, failures,
                           failed_at, failure, begun_at, changed_at)
select bench.id(6, i)::uuid, case when i % 7 = 0 then 'refund' else 'checkout' end, 1, 'order-' || i, status,
       jsonb_build_object('order', 'order-' || i, 'quantity', i % 9, 'note', repeat('x', 150)),
       (case status when 'STUCK' then '{"stuck_reason": "the refund was refused", ' else '{' end
        || '"steps": [{"name": "goods", "phase": "DONE", "commands": 1}, {"name": "money", "commands": 1, "phase": "'
        || case status when 'COMPLETED' then 'DONE' when 'COMPENSATED' then 'REFUSED' else 'RUNNING' end || '"}]}')::jsonb,
       case when status in ('RUNNING', 'COMPENSATING') then at + interval '29 days' end, bench.id(0, i), 1,
       case when i % 100 = 96 then 3 else 0 end, case when i % 100 = 96 then at end,
       case when i % 100 = 96 then 'a local step failed' end, at, at
  from (select i, now() - interval '30 days' * (1 - i / (10.0::float8 * {unit})) as at,
               case when i % 100 < 80 then 'COMPLETED' when i % 100 < 85 then 'COMPENSATED' when i % 100 < 97 then 'RUNNING'
                    when i % 100 = 97 then 'COMPENSATING' else 'STUCK' end as status
          from generate_series(1, 10 * {unit}) i) r

insert into {schema}.saga_transition (saga, revision, cause, cause_id, to_status, steps, changed)
select bench.id(6, i)::uuid, 1, 'order.placed', bench.id(2, i), 'RUNNING', 'goods: RUNNING → DONE', '{"quantity": 1}'
  from generate_series(1, 10 * {unit}) i

insert into {schema}.scheduled
    (source, message_id, due_at, lane, subject, must_route, exchange, routing_key, type, time, media_type, correlation_id, body)
select 'urn:shop', bench.id(7, i), now() + interval '1 day' + i * interval '1 second', i % 64, 'order-' || i, false,
       'order.events', 'order.reminded', 'order.reminded', now(), 'application/cloudevents+json', bench.id(0, i), bench.body(i)
  from generate_series(1, 5 * {unit}) i

insert into {schema}.operator_audit (at, who, what, about, why, count)
select now() - interval '300 days' * (1 - i / (5.0::float8 * {unit})), 'operator-' || i % 20,
       (array['dlq replay', 'dlq discard', 'saga resume'])[1 + i % 3], 'message ' || i, 'the cause is fixed', 1
  from generate_series(1, 5 * {unit}) i

-- Of 10 rows, 4 are held and 1 is given up.
insert into {schema}.outbox (lane, id, created_at, subject, must_route, exchange, routing_key, message_id, source, type, time,
                             media_type, correlation_id, body, held_until, reason, attempts, given_up_at)
select i % 64, i, now() - interval '1 hour', 'order-' || i, i % 10 < 5, 'order.commands', 'order.pack', bench.id(8, i),
       'urn:shop', 'order.pack', now(), 'application/cloudevents+json', bench.id(0, i), bench.body(i),
       case when i % 10 = 0 then 'infinity' when i % 10 < 5 then now() + interval '1 hour' end,
       case when i % 10 < 5 then 'no queue is bound' end, case when i % 10 < 5 then 3 else 0 end,
       case when i % 10 = 0 then now() end
  from generate_series(1, 2 * {unit}) i

insert into {schema}.event_stream (type, id, version)
select (array['order', 'order', 'invoice', 'customer'])[1 + i % 4], 'order-' || i, 8 from generate_series(0, 2 * {unit} - 1) i

-- Two projections of four shards. One is up to date, with some parked streams; the other has half of the events before it.
insert into {schema}.event_projection (name, shard, shards, position, owner, expires_at, family, is_live, views, tables)
select name, shard, 4, position, 'instance-1', now() + interval '1 day', name, true, '{}', '{}'
  from (values ('totals', 16 * {unit}), ('search', 8 * {unit})) p (name, position), generate_series(0, 3) shard;
insert into {schema}.event_definition
select name, 1, array(select 'order.changed-' || i from generate_series(0, 3) i) from unnest(array['totals', 'search']) name;
insert into {schema}.event_parked
select 'totals', {schema}.event_shard('order', 'order-' || 4 * i, 4), 'order', 'order-' || 4 * i, 3, 'division by zero', false
  from generate_series(0, {unit} / 100) i

-- What the service records about itself.
insert into {schema}.service_queue (source, queue, is_lasting)
select 'urn:{schema}', '{schema}.' || q, true from unnest(array['placed', 'paid', 'packed', 'returned']) q;
insert into {schema}.service_binding (source, queue, type, exchange, routing_key)
select 'urn:{schema}', '{schema}.' || q, 'order.' || q, 'order.events', 'order.' || q
  from unnest(array['placed', 'paid', 'packed', 'returned']) q;
insert into {schema}.service_publication (source, type, kind, exchange, routing_key, is_observed)
select 'urn:{schema}', 'order.' || q, 'event', 'order.events', 'order.' || q, true
  from unnest(array['placed', 'paid', 'packed', 'returned']) q;
insert into {schema}.service_saga_step (saga, version, position, step, stage, command, compensation, is_conditional)
select saga, 1, position, step, position, step || '.take', step || '.return', false
  from unnest(array['checkout', 'refund']) saga, (values (0, 'goods'), (1, 'money')) s (position, step)

-- The counts of two weeks.
insert into {schema}.service_trend
select minutes, date_bin(minutes * interval '1 minute', now(), 'epoch') - n * minutes * interval '1 minute',
       coalesce('{schema}.' || q, ''), 1000 + n, n % 7, n % 3, 100 * n, false
  from unnest(array[1, 30, 180]) minutes, generate_series(0, 119) n, unnest(array[null, 'placed', 'paid', 'packed', 'returned']) q
