/**
 * Tidings in a Spring Boot application: {@code tidings.*} properties, {@link dev.tidings.spring.Subscribe} methods, and a
 * {@link dev.tidings.Publisher} bean that takes part in the current transaction.
 */
@NullMarked
package dev.tidings.spring;

import org.jspecify.annotations.NullMarked;
