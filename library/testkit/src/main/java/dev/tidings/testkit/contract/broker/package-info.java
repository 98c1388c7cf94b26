/**
 * The contract of a {@code Broker}. Implement {@link dev.tidings.testkit.contract.broker.BrokerContract} to test one.
 */
@NullMarked
package dev.tidings.testkit.contract.broker;

import org.jspecify.annotations.NullMarked;
