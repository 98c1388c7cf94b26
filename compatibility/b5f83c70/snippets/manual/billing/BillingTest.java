package manual.billing;

import java.util.UUID;
import manual.Frame;
import org.junit.jupiter.api.Test;

class BillingTest extends Frame {

    @Test
    void the_second_service_handles_a_new_user() {
        run(BillingApplication.class);

        publish(new BillingApplication.UserCreated(UUID.randomUUID(), "Ada"));

        expectRows("select count(*) from " + schema + ".inbox", 1L);
    }
}
