create table seat (number int unique deferrable initially deferred);
