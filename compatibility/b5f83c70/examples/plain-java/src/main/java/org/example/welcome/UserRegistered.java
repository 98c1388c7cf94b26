package org.example.welcome;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

@EventType("user.registered")
public record UserRegistered(@Subject UUID userId, String email) {}
