package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.*;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

// snippet: spring-test
@SpringBootTest
@AutoConfigureTidings
class WelcomeTest {

    @Autowired
    TestMessages messages;

    final UUID ada = UUID.randomUUID();

    @Test
    void a_new_user_is_welcomed_once() {
        var created = messages.deliver(new UserCreated(ada, "Ada"));
        messages.deliverAgain(created);

        assertThat(messages.published(WelcomeSent.class)).containsExactly(new WelcomeSent(ada));
    }
}
// end
