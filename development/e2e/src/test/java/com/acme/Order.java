package com.acme;

import java.math.BigDecimal;

public record Order(long customerId, BigDecimal total) {}
