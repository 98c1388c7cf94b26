package dev.tidings.spring.internal.transaction;

import dev.tidings.spring.Database;
import dev.tidings.testkit.contract.transactions.TransactionsContract;
import dev.tidings.testkit.contract.transactions.TransactionsFixture;
import jakarta.persistence.EntityManagerFactory;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;

class JpaTransactionsContractTest implements TransactionsContract {

    @RegisterExtension
    static final Database database = new Database();

    private SpringPool pool;

    @BeforeEach
    void openPool() {
        pool = new SpringPool(database, JpaTransactionsContractTest::manager);
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    private static PlatformTransactionManager manager(DataSource dataSource) {
        var unit = unit(dataSource);
        unit.afterPropertiesSet();
        EntityManagerFactory factory = Objects.requireNonNull(unit.getObject());
        var manager = new JpaTransactionManager(factory);
        manager.afterPropertiesSet();
        return manager;
    }

    static LocalContainerEntityManagerFactoryBean unit(DataSource dataSource) {
        var unit = new LocalContainerEntityManagerFactoryBean();
        unit.setDataSource(dataSource);
        unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        unit.setManagedTypes(PersistenceManagedTypes.of(Vessel.class.getName()));
        return unit;
    }

    @Override
    public TransactionsFixture fixture() {
        return pool;
    }
}
