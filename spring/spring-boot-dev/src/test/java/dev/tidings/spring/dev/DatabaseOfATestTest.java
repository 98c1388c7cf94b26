package dev.tidings.spring.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;

/** Both tests create the same table, also in the next build. A build may run on Kubernetes, and with any profile. */
@SpringBootTest(
        properties = {
            "spring.application.name=harbour",
            "spring.main.cloud-platform=kubernetes",
            "spring.profiles.active=prod"
        })
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class DatabaseOfATestTest {

    @Test
    void a_context_gets_an_empty_database(@Autowired JdbcClient jdbc) {
        assertThat(jdbc.sql("create table berth ()").update()).isZero();
    }

    @Test
    void the_next_context_gets_another(@Autowired JdbcClient jdbc) {
        assertThat(jdbc.sql("create table berth ()").update()).isZero();
    }
}
