create table if not exists effect (module text, order_id text);
