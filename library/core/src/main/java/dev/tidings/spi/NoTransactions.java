package dev.tidings.spi;

import dev.tidings.ConfigurationException;
import org.jspecify.annotations.Nullable;

/** Transactions without a database. */
final class NoTransactions implements Transactions {

    @Override
    public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
        return work.run(() -> {
            throw new ConfigurationException("This transaction has no connection, because no database is configured. "
                    + "Give the builder one: Tidings.builder().transactions(Transactions.jdbc(dataSource)).");
        });
    }
}
