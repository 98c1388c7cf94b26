package dev.tidings.embedded;

import java.util.List;

/** The owner of the database. It is not a superuser, because everybody knows its password. */
record PostgresRole(String name, String password, String database) {

    static final PostgresRole TIDINGS = new PostgresRole("tidings", "tidings", "tidings");

    /** Returns one statement for each line, as the single-user mode requires. */
    List<String> creation() {
        return List.of(
                // Each login would compute 4,096 hashes, which protect only a secret password.
                "set scram_iterations = 1;",
                "create role %s login createdb password '%s';".formatted(name, password),
                // A schema with the name of the role would otherwise become the default schema.
                "alter role %s set search_path to public;".formatted(name),
                "grant pg_monitor, pg_signal_backend to %s;".formatted(name),
                "create database %s owner %s;".formatted(database, name));
    }
}
