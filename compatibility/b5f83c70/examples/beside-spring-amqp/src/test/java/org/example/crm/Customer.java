package org.example.crm;

public record Customer(String id, String email) {}
