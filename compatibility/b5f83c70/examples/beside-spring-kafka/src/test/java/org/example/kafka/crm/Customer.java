package org.example.kafka.crm;

public record Customer(String id, String email) {}
