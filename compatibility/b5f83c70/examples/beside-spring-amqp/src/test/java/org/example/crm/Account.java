package org.example.crm;

public record Account(String customerId, long number) {}
