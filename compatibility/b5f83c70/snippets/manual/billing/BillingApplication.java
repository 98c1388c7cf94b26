package manual.billing;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Opens an account for each new user. */
@SpringBootApplication
public class BillingApplication {

    @EventType("user.created")
    public record UserCreated(@Subject UUID userId, String name) {}

    public static void main(String[] args) {
        SpringApplication.run(BillingApplication.class, args);
    }

    @Subscribe(queue = "billing.user.created.queue")
    void openAccount(UserCreated user) {
        System.out.println("Account for " + user.name());
    }
}
