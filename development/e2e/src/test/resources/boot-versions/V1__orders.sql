create table placed_order (id uuid primary key, item text not null);
create table shipment (id uuid primary key, item text not null, correlation text);
create table tracking (number int not null, tenant text, trace text);

create table at_migration as select exists (select from pg_class where relname = 'outbox') as had_outbox;
