package dev.tidings.torture.bug;

import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import java.util.function.UnaryOperator;

/**
 * The changes of a defect to the parts of a process.
 *
 * @param schema changes the SQL script that creates Tidings' tables
 * @param queueSchema changes the SQL script that creates the queues in PostgreSQL
 */
public record DefectPatch(
        UnaryOperator<Broker> ofBroker,
        UnaryOperator<Store> ofStore,
        UnaryOperator<Transactions> ofTransactions,
        UnaryOperator<String> schema,
        UnaryOperator<String> queueSchema) {

    public static final DefectPatch NONE = new DefectPatch(
            UnaryOperator.identity(),
            UnaryOperator.identity(),
            UnaryOperator.identity(),
            UnaryOperator.identity(),
            UnaryOperator.identity());

    static DefectPatch broker(UnaryOperator<Broker> ofBroker) {
        return new DefectPatch(ofBroker, NONE.ofStore, NONE.ofTransactions, NONE.schema, NONE.queueSchema);
    }

    static DefectPatch store(UnaryOperator<AlteredStore> ofStore) {
        return new DefectPatch(
                NONE.ofBroker,
                store -> ofStore.apply(AlteredStore.of(store)),
                NONE.ofTransactions,
                NONE.schema,
                NONE.queueSchema);
    }

    static DefectPatch transactions(UnaryOperator<Transactions> ofTransactions) {
        return new DefectPatch(NONE.ofBroker, NONE.ofStore, ofTransactions, NONE.schema, NONE.queueSchema);
    }

    /** Changes the SQL script. */
    static DefectPatch sql(UnaryOperator<String> schema) {
        return new DefectPatch(
                NONE.ofBroker,
                NONE.ofStore,
                NONE.ofTransactions,
                script -> {
                    var changed = schema.apply(script);
                    if (changed.equals(script))
                        throw new IllegalStateException("the defect changes nothing in the schema");
                    return changed;
                },
                NONE.queueSchema);
    }

    /**
     * Replaces a text in an SQL function.
     *
     * @param right text in the last definition of the function
     */
    static DefectPatch sql(String function, String right, String wrong) {
        return sql(script -> {
            int start = Math.max(
                    script.lastIndexOf("create function " + function + "("),
                    script.lastIndexOf("create or replace function " + function + "("));
            int end = script.indexOf("end $$;", start);
            if (start < 0 || script.substring(start, end).lastIndexOf(right) < 0)
                throw new IllegalStateException("function " + function + " does not contain: " + right);
            int at = start + script.substring(start, end).lastIndexOf(right);
            return script.substring(0, at) + wrong + script.substring(at + right.length());
        });
    }

    /** Replaces a text in an SQL function of the queues in PostgreSQL. */
    static DefectPatch queues(String function, String right, String wrong) {
        var change = sql(PostgresBroker.DEFAULT_SCHEMA + "." + function, right, wrong).schema;
        return new DefectPatch(NONE.ofBroker, NONE.ofStore, NONE.ofTransactions, NONE.schema, change);
    }

    DefectPatch and(DefectPatch other) {
        return new DefectPatch(
                broker -> other.ofBroker.apply(ofBroker.apply(broker)),
                store -> other.ofStore.apply(ofStore.apply(store)),
                transactions -> other.ofTransactions.apply(ofTransactions.apply(transactions)),
                script -> other.schema.apply(schema.apply(script)),
                script -> other.queueSchema.apply(queueSchema.apply(script)));
    }
}
