package manual.welcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "tidings.store.schema=welcome")
@SpringBootTest
@AutoConfigureTidings
class WelcomeApplicationTest {

    @Autowired
    TestMessages messages;

    @Test
    void a_new_user_is_announced(@Autowired WelcomeApplication.Users users) {
        var created = users.register(new WelcomeApplication.NewUser("ada@example.org", "Ada"));

        assertThat(messages.published()).containsExactly(created);
    }

    @Test
    void a_wrong_address_fails_the_handler() {
        messages.deliver(new WelcomeApplication.UserCreated(UUID.randomUUID(), "no address", "Bob"));

        assertThatThrownBy(messages::awaitHandled).hasCauseInstanceOf(IllegalArgumentException.class);
    }
}
