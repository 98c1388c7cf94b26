lock table inbox, archive_queue in access exclusive mode;
lock table service_binding in share row exclusive mode;

-- Which work has published the message, and with which data, as hashes. Only publishers with an archive send it.
alter table inbox add column run text;

-- From this time on, Tidings has made the queue's bindings itself. Infinity if somebody else makes them; null if unknown.
alter table archive_queue add column bound_since timestamptz;

-- The brokers and the databases on which instances with an archive have run.
create table archive_place (
    -- broker or database. A restore always gives a database another name here, and so does a restart.
    kind    text not null,
    -- Two brokers with different names differ. Equal names prove nothing without an equal address.
    name    text not null,
    address text not null,
    since   timestamptz not null default now(),
    seen_at timestamptz not null default now(),
    primary key (kind, name, address)
);

-- The messages that a queue has got, and that their publisher has lost.
create table archive_loss (
    queue         text not null,
    source        text not null,
    -- The count of the last audit, without the settled ones.
    messages      bigint not null default 0,
    -- A person has settled those that came before this time.
    settled_until timestamptz not null default '-infinity',
    primary key (queue, source)
);

-- The types that go to programs which no audit sees, as a person has said.
create table archive_outside (
    type text primary key
);

-- Follows archive_report, and stores where the instance runs. The broker is null while it is unknown.
create function archive_locate(broker text, broker_address text, queues jsonb) returns void
    language plpgsql set search_path from current set jit = off set lock_timeout = '5s' as $$
begin
    perform pg_advisory_xact_lock(hashtext('tidings service'), hashtext(current_schema()));
    delete from archive_place where seen_at < now() - interval '400 days';
    insert into archive_place as p (kind, name, address)
    select 'database', concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, 'archive_place'::regclass::oid), ''
      from pg_database where datname = current_database()
    union all
    select 'broker', broker, broker_address where broker is not null
        on conflict (kind, name, address) do update set seen_at = now();
    update archive_queue a
       set bound_since = case when not q.binds then 'infinity' when a.bound_since is null then '-infinity' else now() end
      from jsonb_to_recordset(queues) q (queue text, binds boolean)
     where a.queue = q.queue and q.binds is not null
       and (a.bound_since is null or q.binds = (a.bound_since = 'infinity'));
end $$;

-- A queue that continues the work of a removed binding must have got what that one should have got.
create function archive_inherit() returns trigger language plpgsql set search_path from current as $$
begin
    update service_binding b set expected = b.expected + old.expected
     where (b.type, b.exchange, b.routing_key) = (old.type, old.exchange, old.routing_key) and not b.is_leaving
       and exists (select from service_link l
                    where (l.queue, l.former) in ((b.queue, old.queue), (old.queue, b.queue))
                      and l.type in (old.type, 'part of ' || old.type));
    return null;
end $$;

create trigger archive_inherit after delete on service_binding
    for each row when (not isempty(old.expected)) execute function archive_inherit();

-- Each role gets the rights that it has on the outbox, and may call these functions if it may call the others.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on archive_place, archive_loss, archive_outside to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'outbox'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
        union
        select format('grant execute on function archive_locate, archive_inherit to %s',
                      a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 31';
