-- Notes on this service's queues: their added exchanges (ADR 41), and on Kafka their bindings and positions (ADR 42).
create table service_broker_note (
    key   text primary key,
    value text not null
);

-- Each role gets the rights that it has on service_binding.
do $$
declare
    statement text;
begin
    for statement in
        select distinct format('grant %s on service_broker_note to %s',
                               a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
         where c.oid = 'service_binding'::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
           and a.grantee <> quote_ident(current_user)::regrole
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 26';
