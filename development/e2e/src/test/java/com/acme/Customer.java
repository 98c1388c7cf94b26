package com.acme;

import java.time.Instant;

public record Customer(long id, String email, Instant since) {}
