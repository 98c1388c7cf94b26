package com.acme.orders;

public record OrderCompleted(String orderId) {}
