package dev.tidings.spring.test.club;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
class Member {

    @Id
    UUID id = UUID.randomUUID();

    String name = "";
}
