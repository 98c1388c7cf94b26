package dev.tidings.torture.world;

import dev.tidings.torture.process.DatabaseProcess;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The processes of a world. */
public interface Population {

    Targets targets();

    /** Returns the queues that must exist before the load begins. */
    default List<String> queues(Transport transport) {
        return targets().all();
    }

    /** Resets the databases to their initial state. */
    void prepare(Databases databases) throws SQLException;

    /** Returns the SQL that creates the queues in PostgreSQL, with the changes of a planted defect. */
    default String queueSchema(String script) {
        return script;
    }

    List<Settler> producers(WorldSettings settings);

    List<Settler> consumers(WorldSettings settings);

    /**
     * One process.
     *
     * @param listens whether it has an HTTP port
     */
    record Settler(String name, boolean listens, Home home) {}

    /** Prepares the start of a process. */
    interface Home {
        /** @param port HTTP port; 0 if it has none */
        Launch launch(Surroundings surroundings, int port);
    }

    /**
     * Addresses of the servers, through proxies that only this process uses.
     *
     * @param databasePort port of the database's proxy
     */
    record Surroundings(URI broker, DatabaseProcess database, int databasePort) {

        /** Returns a URL without settings, as the getting-started pages have it. */
        public String jdbcUrl() {
            return "jdbc:postgresql://127.0.0.1:" + databasePort + "/" + database.user();
        }
    }

    /**
     * Command line and environment of a process.
     *
     * @param words JVM options, main class and arguments
     */
    record Launch(Map<String, String> environment, List<String> words) {

        public Launch {
            environment = Map.copyOf(environment);
            words = List.copyOf(words);
        }
    }
}
