package org.example.kafka.crm;

public record Account(String customerId, long number) {}
