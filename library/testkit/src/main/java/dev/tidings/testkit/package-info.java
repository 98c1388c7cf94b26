/** Tools for testing services, and contract suites for brokers, stores and transactions. */
@NullMarked
package dev.tidings.testkit;

import org.jspecify.annotations.NullMarked;
