package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message type whose body is {@code {"id", "timestamp", "type", "data"}} and nothing else, as many services in
 * other languages expect. The timestamp is a text in RFC 3339.
 *
 * <p>The CloudEvent's attributes travel in headers that begin with {@code tidings-ce-}, so subscribers with Tidings lose
 * none. Subscribers of preview 5 or earlier ignore these headers, and so have no order: update them first. All headers of
 * one message together may have 32 KiB.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ShortForm {}
