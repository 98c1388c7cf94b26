package dev.tidings.spring.internal.transaction;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.PostRemove;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** An entity with a balance, whose callbacks a test can set. */
@Entity
@Table(name = "ledger")
public class Ledger {

    static final String TABLE =
            "drop table if exists ledger; create table ledger (id text primary key, balance int not null)";

    @Id
    String id = "";

    public int balance;

    transient Runnable afterWrite = () -> {};
    transient Runnable beforeUpdate = () -> {};

    protected Ledger() {}

    public Ledger(String id, Runnable afterWrite) {
        this.id = id;
        this.afterWrite = afterWrite;
    }

    public static ApplicationContextRunner withJpa(ApplicationContextRunner application) {
        return application
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withBean(
                        PersistenceManagedTypes.class,
                        () -> PersistenceManagedTypes.of(Ledger.class.getName(), VersionedVessel.class.getName()));
    }

    static EntityManager entities(EntityManagerFactory factory) {
        return SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    @PreUpdate
    void updating() {
        beforeUpdate.run();
    }

    @PostPersist
    @PostUpdate
    @PostRemove
    void written() {
        afterWrite.run();
    }
}
