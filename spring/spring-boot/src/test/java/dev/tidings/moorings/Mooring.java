package dev.tidings.moorings;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import java.util.function.Consumer;
import org.hibernate.annotations.TenantId;
import org.jspecify.annotations.Nullable;

/** An entity that gets its tenant from Hibernate's session. */
@Entity
public class Mooring {

    /** Called with the ship at the flush. */
    public static volatile Consumer<String> afterInsert = ship -> {};

    @Id
    private String ship = "";

    @TenantId
    @SuppressWarnings("UnusedVariable") // Hibernate writes it
    private @Nullable String tenant;

    protected Mooring() {}

    public Mooring(String ship) {
        this.ship = ship;
    }

    @PostPersist
    void inserted() {
        afterInsert.accept(ship);
    }
}
