package dev.tidings.testkit;

import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.contract.transactions.TransactionsContract;
import dev.tidings.testkit.contract.transactions.TransactionsFixture;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;

/** JDBC transactions on an in-memory database. */
class InMemoryTransactionsTest implements TransactionsContract {

    private final InMemoryStore store = InMemoryStore.create();
    private final Set<Connection> open = new HashSet<>();

    @Override
    public TransactionsFixture fixture() {
        return new TransactionsFixture() {
            @Override
            public Transactions transactions() {
                return Transactions.jdbc(dataSource());
            }

            @Override
            public int connectionsInUse() {
                return open.size();
            }

            @Override
            public Store store() {
                return store;
            }

            @Override
            public DataSource dataSource() {
                return noting(DataSource.class, store.dataSource());
            }
        };
    }

    private <T> T noting(Class<T> type, T target) {
        var proxy = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getName().equals("close")) open.remove((Connection) target);
            try {
                var result = method.invoke(target, arguments);
                if (!method.getName().equals("getConnection")) return result;
                open.add((Connection) result);
                return noting(Connection.class, (Connection) result);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        return type.cast(proxy);
    }
}
