package manual.club;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.util.UUID;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;

@Disabled("needs Hibernate, so it is only compiled")
@DataJpaTest
@AutoConfigureTidings
@Import(Members.class)
class MembersTest {

    @Autowired
    Members members;

    @Autowired
    TestMessages messages;

    @Test
    void a_new_member_is_announced() {
        var id = members.join("Ada");

        assertThat(messages.published()).containsExactly(new MemberJoined(id, "Ada"));
    }
}

@EventType("club.member-joined")
record MemberJoined(@Subject UUID memberId, String name) {}

record Members(Publisher publisher) {

    UUID join(String name) {
        return publisher
                .publish(new MemberJoined(UUID.randomUUID(), name))
                .data()
                .memberId();
    }
}
