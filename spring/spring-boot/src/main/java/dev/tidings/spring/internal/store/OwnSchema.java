package dev.tidings.spring.internal.store;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The schema of Tidings, which the application's Flyway must stay out of. The default schema of a role is the one with
 * its own name. After the first start, this can be the schema of Tidings.
 */
public record OwnSchema(String name) {

    public void keepOut(FluentConfiguration flyway) {
        boolean isChosen = flyway.getDefaultSchema() != null || flyway.getSchemas().length > 0;
        if (!isChosen && name.equals(defaultSchema(flyway.getDataSource()))) flyway.defaultSchema("public");
    }

    private static @Nullable String defaultSchema(@Nullable DataSource dataSource) {
        if (dataSource == null) return null;
        try (var connection = dataSource.getConnection()) {
            return connection.getSchema();
        } catch (SQLException e) {
            return null; // Flyway reports it
        }
    }
}
