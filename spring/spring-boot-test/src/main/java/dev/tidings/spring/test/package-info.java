/**
 * Tests of a Spring Boot service without a broker: add {@link dev.tidings.spring.test.AutoConfigureTidings} to a test,
 * and inject {@link dev.tidings.spring.test.TestMessages}.
 */
@NullMarked
package dev.tidings.spring.test;

import org.jspecify.annotations.NullMarked;
