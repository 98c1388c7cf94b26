package dev.tidings.testkit.contract.broker;

import dev.tidings.testkit.Patience;
import org.junit.jupiter.api.Timeout;

/**
 * The rules for a transport, one test case per rule. To test your own transport, implement this interface in a JUnit
 * test class and return a {@link BrokerFixture}. {@code docs/adapters/broker-contract.md} lists the rules.
 */
@Timeout(Patience.LONGEST_CASE)
public interface BrokerContract
        extends TopologyContract, PublishingContract, ConsumingContract, SettlingContract, RecoveryContract {

    /** Returns the broker under test. All cases can share one, because each case uses its own names. */
    @Override
    BrokerFixture fixture();
}
