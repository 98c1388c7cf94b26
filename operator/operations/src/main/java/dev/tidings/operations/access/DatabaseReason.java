package dev.tidings.operations.access;

import dev.tidings.TidingsException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reasons and remedies for failures of the database, in plain words. */
public final class DatabaseReason {

    private DatabaseReason() {}

    /** Returns the database's own failure behind an exception of the library, or null. */
    public static @Nullable SQLException behind(TidingsException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof SQLException known) return known;
        return null;
    }

    public static String of(SQLException failure) {
        return switch (failure.getCause()) {
            case UnknownHostException unknown -> "unknown host";
            case null, default ->
                String.valueOf(failure.getMessage())
                        .lines()
                        .findFirst()
                        .orElse("no reason given")
                        .strip();
        };
    }

    /** Returns whether a table, a column or a function does not exist. */
    public static boolean isOtherVersion(SQLException failure) {
        return Set.of("42P01", "42703", "42883").contains(String.valueOf(failure.getSQLState()));
    }

    public static String remedy(SQLException failure) {
        if (isOtherVersion(failure))
            return "The tables belong to another version. Use the tool of the services' version, or migrate the schema.";
        var state = failure.getSQLState() == null ? "" : failure.getSQLState();
        return switch (state) {
            case "28P01" -> "Correct TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD.";
            case "28000" ->
                "Correct TIDINGS_DATABASE_USER. If the user exists, allow it from this machine in pg_hba.conf.";
            case "08004" ->
                "Set TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD. If the message is about TLS, correct sslmode"
                        + " in TIDINGS_DATABASE_URL.";
            case "25006" -> "This is a replica, or read-only. Set TIDINGS_DATABASE_URL to the primary.";
            case "3D000" -> "Correct the database's name in TIDINGS_DATABASE_URL, or create the database.";
            case "42501" ->
                "Use the role of the services, or grant this one usage of the schema and select on its tables."
                        + " docs/operations/least-privileges.md has the statements.";
            case "53300" -> "The server has no free connection. Close some, or raise max_connections.";
            case "57014" -> "The query took too long. Try again when the database is less busy.";
            case "57P03" -> "The server is starting or stopping. Try again in a moment.";
            default ->
                state.startsWith("08")
                        ? "Start the database, or correct TIDINGS_DATABASE_URL. A firewall or a missing TLS setting may"
                                + " also be the cause."
                        : "Try again. If it fails again, see the database's log.";
        };
    }
}
