package dev.tidings.spring.test.club;

import dev.tidings.Publisher;
import dev.tidings.spring.test.club.Club.MemberJoined;
import jakarta.persistence.EntityManager;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Members {

    private final EntityManager entities;
    private final Publisher publisher;

    Members(EntityManager entities, Publisher publisher) {
        this.entities = entities;
        this.publisher = publisher;
    }

    /** Checks the name last, so that a refusal has a message to roll back. */
    @Transactional
    public UUID join(String name) {
        var member = new Member();
        member.name = name;
        entities.persist(member);
        publisher.publish(new MemberJoined(member.id, name));
        if (name.isBlank()) throw new IllegalArgumentException("a member needs a name");
        return member.id;
    }
}
