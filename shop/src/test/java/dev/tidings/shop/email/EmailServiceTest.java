package dev.tidings.shop.email;

import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.tidings.shop.demo.ServiceDatabase;
import dev.tidings.spring.test.AutoConfigureTidings;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** email-service alone, with a {@link FickleMailServer}. All such tests share one context. */
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "spring.config.name=shop,email-service")
@ContextConfiguration(initializers = ServiceDatabase.class)
@AutoConfigureTidings
@Import(EmailServiceTest.Smtp.class)
@interface EmailServiceTest {

    /** Has no annotation, because the service of the demo scans this package too. */
    class Smtp {

        @Bean
        FickleMailServer smtpServer() throws IOException {
            return FickleMailServer.answering("250 ok");
        }

        @Bean
        DynamicPropertyRegistrar smtpPort(FickleMailServer server) {
            return properties -> properties.add("email.smtp.port", server::port);
        }
    }
}
