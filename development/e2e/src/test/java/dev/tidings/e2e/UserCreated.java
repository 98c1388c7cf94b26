package dev.tidings.e2e;

import dev.tidings.EventType;
import dev.tidings.Subject;

@EventType("user.created")
public record UserCreated(@Subject String userId, String email) {}
