package dev.tidings.benchmarks.contender;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Workflow;
import dev.dbos.transact.workflow.WorkflowHandle;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.Executors;

/**
 * The order of {@link OrderSaga} as a workflow of DBOS Transact. Its three steps are method calls in one process, so
 * there is no broker, no outbox and no message. Each step commits its update together with its result, and therefore
 * takes effect once, like a participant.
 */
final class DbosOrders implements Contender {

    private final Place place;
    private final Accounts accounts = new Accounts();

    DbosOrders(Place place) {
        this.place = place;
    }

    /** Public, because DBOS calls it through a proxy. */
    public interface Order {
        /** Returns the charge. */
        String place(String orderId, String product, int quantity) throws SQLException;
    }

    private record Steps(JdbcStepFactory steps, Accounts accounts) implements Order {
        @Override
        @Workflow
        public String place(String orderId, String product, int quantity) throws SQLException {
            step("stock", quantity);
            var charge = step("payment", Orders.CHARGE);
            step("delivery", true);
            return charge;
        }

        private <T> T step(String name, T result) throws SQLException {
            return steps.txStep(
                    (Connection transaction) -> {
                        accounts.change(transaction);
                        return result;
                    },
                    name);
        }
    }

    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        var writers = new Writers(tally, Orders.UNDER_WAY);
        try (var pool = place.pool(Orders.CONNECTIONS, Schemas.DBOS);
                var dbos = new DBOS(
                        DBOSConfig.defaults("bench").withDataSource(pool).withDatabaseSchema(Schemas.DBOS));
                var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            var order = dbos.registerProxy(Order.class, new Steps(new JdbcStepFactory(dbos, pool), accounts));
            dbos.launch();
            try (var connection = pool.getConnection();
                    var statement = connection.createStatement()) {
                statement.execute("truncate workflow_status, tx_step_outputs cascade");
            }
            writers.run(pace.seconds(), () -> {
                var started =
                        dbos.startWorkflow(() -> order.place(UUID.randomUUID().toString(), Orders.PRODUCT, 1));
                callers.execute(() -> await(started, writers));
            });
        }
    }

    /** An order ends when DBOS has stored its result. After a failure, the turn fails because the order is left. */
    private static void await(WorkflowHandle<String, SQLException> started, Writers writers) {
        try {
            started.getResult();
            writers.gone(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Consuming consume(Tally tally) {
        throw new UnsupportedOperationException("it has a beginning and an end of its own");
    }

    @Override
    public String publishing() {
        return "DBOS Transact " + DBOS.version() + ", " + Writers.COUNT + " threads with startWorkflow, no queue, three"
                + " calls of JdbcStepFactory.txStep, at most " + Orders.UNDER_WAY + " orders under way, "
                + Orders.CONNECTIONS + " connections";
    }

    @Override
    public String consuming() {
        return "";
    }

    @Override
    public void close() {}
}
