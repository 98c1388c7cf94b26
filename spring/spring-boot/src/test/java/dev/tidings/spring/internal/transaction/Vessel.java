package dev.tidings.spring.internal.transaction;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import java.util.function.Consumer;

/** An entity without a version. */
@Entity
@Table(name = "vessel")
class Vessel {

    /** Called at the flush, before the row is locked. */
    static volatile Consumer<Vessel> beforeUpdate = vessel -> {};

    @Id
    private String id = "";

    @Column(nullable = false, length = 20)
    private String name = "";

    protected Vessel() {}

    Vessel(String id, String name) {
        this.id = id;
        this.name = name;
    }

    void rename(String newName) {
        name = newName;
    }

    String name() {
        return name;
    }

    @PreUpdate
    void flushing() {
        beforeUpdate.accept(this);
    }
}
