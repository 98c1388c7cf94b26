create table if not exists member (id uuid primary key, name text not null);
