package com.acme;

import java.math.BigDecimal;

public record Invoice(long customerId, BigDecimal total) {}
