package com.acme;

public record Gift(long customerId, String email) {}
