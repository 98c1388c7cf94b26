package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.RoundTrips;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/**
 * The way to a database that is a network hop away. Its proxy runs in the benchmark's own process, so no contender pays
 * for its CPU time.
 *
 * @param place the database's address behind the proxy
 * @param addedNanos the measured difference between a query through the proxy and a direct one
 */
record DelayedNetwork(Place place, DelayProxy proxy, RoundTrips roundTrips, long addedNanos) implements AutoCloseable {
    private static final int QUERIES = 200;

    static DelayedNetwork to(Place direct, Duration delay) throws IOException, SQLException {
        var roundTrips = new RoundTrips();
        var proxy = DelayProxy.start(new InetSocketAddress(direct.host(), direct.port()), delay, roundTrips::add);
        var url = "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + direct.databaseName();
        var delayed = new Place(direct.broker(), url, direct.user(), direct.password());
        try {
            return new DelayedNetwork(delayed, proxy, roundTrips, medianQuery(delayed) - medianQuery(direct));
        } catch (SQLException e) {
            proxy.close();
            roundTrips.close();
            throw e;
        }
    }

    private static long medianQuery(Place place) throws SQLException {
        var nanos = new long[QUERIES];
        try (var connection = DriverManager.getConnection(place.jdbcUrl(), place.user(), place.password());
                var query = connection.prepareStatement("select 1")) {
            for (int i = 0; i < nanos.length; i++) {
                long began = System.nanoTime();
                query.execute();
                nanos[i] = System.nanoTime() - began;
            }
        }
        Arrays.sort(nanos);
        return nanos[nanos.length / 2];
    }

    String text() {
        return String.format(
                Locale.ROOT, "a proxy adds %.2f ms to a round trip, measured without load", addedNanos / 1e6);
    }

    @Override
    public void close() {
        proxy.close();
        roundTrips.close();
        System.err.printf(
                Locale.ROOT,
                "Under load, the proxy held a request for %.2f ms on average.%n",
                proxy.meanHold().toNanos() / 1e6);
    }
}
