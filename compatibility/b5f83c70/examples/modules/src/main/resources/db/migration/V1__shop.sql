create table purchase (id text primary key, status text not null);
create table reservation (purchase text not null);
create table charge (purchase text not null, cents bigint not null);
