package dev.tidings.spring.internal.store;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** Connections outside the pool: as another user, or past a pooler. */
final class OtherConnections {

    private OtherConnections() {}

    /**
     * Returns a DataSource with the pool's settings, but without a pool.
     *
     * @param url null for the URL of the pool
     * @param user null for the user and password of the pool
     */
    static DataSource of(DataSource pool, @Nullable String url, @Nullable String user, @Nullable String password) {
        var like = DataSourceBuilder.derivedFrom(pool).type(SimpleDriverDataSource.class);
        if (url != null) like.url(url);
        if (user != null) like.username(user).password(password);
        return like.build();
    }
}
