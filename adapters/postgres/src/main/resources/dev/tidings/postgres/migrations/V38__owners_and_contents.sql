-- Tells two messages with one id apart, and two applications with one schema. This migration is a part of the one stop.

lock table inbox, service_queue, service_publication in access exclusive mode;

-- A hash of the message's type and data.
alter table inbox add column content bigint;

-- The application that may use this schema. If several have used it before this table, they all may.
create table service_owner (
    names     text[] not null,
    singleton boolean primary key default true check (singleton)
);

insert into service_owner
select array_agg(source order by source)
  from (select source from service_queue union select source from service_publication) recorded
having count(*) > 0;

create or replace function store_last_migration() returns int language sql immutable as 'select 38';

-- A role has the same rights on the new table as on its like.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant %s on service_owner to %s',
                      a.privilege_type, case when a.grantee = 0 then 'public' else a.grantee::regrole::text end)
          from pg_class c, aclexplode(c.relacl) a where c.oid = 'service_link'::regclass
    loop
        execute statement;
    end loop;
end $$;
