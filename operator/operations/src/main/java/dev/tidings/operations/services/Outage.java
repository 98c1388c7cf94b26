package dev.tidings.operations.services;

/**
 * A database or a service that gave no answer. No text contains a password.
 *
 * @param about such as {@code database shop} or {@code service orders}
 */
public record Outage(String about, String reason, String remedy) {}
