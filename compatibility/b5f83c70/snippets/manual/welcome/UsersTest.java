package manual.welcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.testcontainers.postgresql.PostgreSQLContainer;

@Disabled("needs Docker, so it is only compiled")
@SpringBootTest
@AutoConfigureTidings
class UsersTest {

    @TestConfiguration(proxyBeanMethods = false)
    static class Containers {

        @Bean
        @ServiceConnection
        PostgreSQLContainer postgres() {
            return new PostgreSQLContainer("postgres:18");
        }
    }

    @Test
    void a_new_user_is_announced(@Autowired WelcomeApplication.Users users, @Autowired TestMessages messages) {
        var created = users.register(new WelcomeApplication.NewUser("ada@example.org", "Ada"));

        assertThat(messages.published()).containsExactly(created);
    }
}
