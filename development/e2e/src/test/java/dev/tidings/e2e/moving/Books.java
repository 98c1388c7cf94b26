package dev.tidings.e2e.moving;

import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The effects of one running service: a row for each message, with the values that it has read. */
final class Books {

    static final String TABLE = "create table entry (service text, library text, customer bigint, line text)";

    private final JdbcClient jdbc;
    private final String service;
    private final String library;
    private final Semaphore finished;
    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    /** @param finished gets a permit when the last message about a customer has come */
    Books(JdbcClient jdbc, String service, String library, Semaphore finished) {
        this.jdbc = jdbc;
        this.service = service;
        this.library = library;
        this.finished = finished;
    }

    /** With Tidings, one message in twenty fails once after its insert, and so comes back from the store. */
    void note(String what, long customer, Object... values) {
        var line = line(what, customer, values);
        jdbc.sql("insert into entry values (?, ?, ?, ?)")
                .params(service, library, customer, line)
                .update();
        if (library.equals(OnTidings.NAME) && customer % 20 == 0 && failed.add(line))
            throw new IllegalStateException("the books are busy");
        if (what.equals("invoice")) finished.release();
    }

    static String line(String what, long customer, Object... values) {
        return what + " " + customer + " " + Arrays.toString(values);
    }
}
