package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.*;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;

// snippet: spring-test-slice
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
// end
