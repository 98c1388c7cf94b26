package dev.tidings.spring.internal.transaction;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** An entity with a version, which detects conflicts. */
@Entity
@Table(name = "versioned_vessel")
class VersionedVessel {

    @Id
    private String id = "";

    @Version
    private int version;

    private String name = "";

    protected VersionedVessel() {}

    VersionedVessel(String id, String name) {
        this.id = id;
        this.name = name;
    }

    String name() {
        return name;
    }

    void rename(String newName) {
        name = newName;
    }
}
