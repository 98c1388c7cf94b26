package dev.tidings.e2e;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** All cases on the shop's processes. They form one class, so that Surefire gives them to one JVM with one shop. */
@Tag("rabbitmq")
@ExtendWith(ShopOnRabbit.Extension.class)
class ShopOnRabbitTest {

    @Nested
    @Tag("release-examples")
    class BrokerKilled extends BrokerKilledCases {}

    @Nested
    class ForeignMessages extends ForeignMessagesCases {}

    @Nested
    @Tag("release-examples")
    class MailOutage extends MailOutageCases {}
}
