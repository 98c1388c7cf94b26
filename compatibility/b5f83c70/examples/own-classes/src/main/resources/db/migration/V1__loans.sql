create table loan (isbn text primary key, reader text not null check (reader <> ''));
create table reminder (isbn text not null, due timestamptz not null);
