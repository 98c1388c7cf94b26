package dev.tidings.spring.internal.queues;

import dev.tidings.spring.internal.properties.ClassPath;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import java.io.Closeable;
import java.io.IOException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DataSourceBuilder;

/**
 * The pool for the queues. It is no {@code DataSource} bean, because that would replace the one that Boot configures.
 *
 * @param isOwn false for the application's pool
 */
public record QueueDatabase(DataSource pool, boolean isOwn) implements AutoCloseable {

    private static final String URL = "tidings.broker.postgres.url";
    private static final int CONNECTIONS = 4;

    /** @param application null if it has no database */
    static QueueDatabase of(TidingsProperties.PostgresQueues settings, @Nullable DatabaseSelection application) {
        var url = settings.url();
        if (url != null) return new QueueDatabase(shared(url, settings), true);
        if (settings.username() != null || settings.password() != null)
            throw new InvalidPropertyException(
                    URL, "is not set, but its user or its password is", "Set it, or remove both.");
        if (application == null)
            throw new InvalidPropertyException(
                    "tidings.broker.type",
                    "is postgres, but the application has no DataSource",
                    "Add spring-boot-starter-jdbc, and set spring.datasource.url.");
        return new QueueDatabase(application.dataSource(), false);
    }

    /** Never uses the application's password, which must not reach another server. */
    private static DataSource shared(String url, TidingsProperties.PostgresQueues settings) {
        if (!url.startsWith("jdbc:postgresql:"))
            throw new InvalidPropertyException(
                    URL, "is no URL of PostgreSQL", "Set it to jdbc:postgresql://host:5432/database.");
        if (!ClassPath.has("org.springframework.boot.jdbc.DataSourceBuilder"))
            throw new InvalidPropertyException(URL, "needs a pool of connections", "Add spring-boot-starter-jdbc.");
        var pool = DataSourceBuilder.create()
                .url(url)
                .username(settings.username())
                .password(settings.password())
                .build();
        var properties = new BeanWrapperImpl(pool);
        if (properties.isWritableProperty("maximumPoolSize"))
            properties.setPropertyValue("maximumPoolSize", CONNECTIONS);
        return pool;
    }

    @Override
    public void close() throws IOException {
        if (isOwn && pool instanceof Closeable closeable) closeable.close();
    }
}
