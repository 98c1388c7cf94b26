package dev.tidings.postgres.internal.jdbc;

import dev.tidings.ConfigurationException;
import java.util.Set;
import java.util.regex.Pattern;

/** The schema of Tidings' tables. SQL in this package refers to it as {@code {schema}}. */
public record Schema(String name) {

    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");

    /** The words that PostgreSQL 18 does not accept as a name without quotes. */
    private static final Set<String> RESERVED = Set.of("""
        all analyse analyze and any array as asc asymmetric authorization binary both case cast check collate
        collation column concurrently constraint create cross current_catalog current_date current_role current_schema
        current_time current_timestamp current_user default deferrable desc distinct do else end except false fetch
        for foreign freeze from full grant group having ilike in initially inner intersect into is isnull join lateral
        leading left like limit localtime localtimestamp natural not notnull null offset on only or order outer
        overlaps placing primary references returning right select session_user similar some symmetric system_user
        table tablesample then to trailing true union unique user using variadic verbose when where window with""".split("\\s"));

    public Schema {
        if (RESERVED.contains(name))
            throw new ConfigurationException("Invalid schema name '" + name
                    + "'. It is a reserved word of PostgreSQL: use another, such as " + name + "_tidings.");
        if (!NAME.matcher(name).matches())
            throw new ConfigurationException("Invalid schema name '" + name
                    + "'. Use up to 63 lower-case letters, digits and underscores, and do not begin with a digit.");
    }

    public String in(String sql) {
        return sql.replace("{schema}", name);
    }
}
