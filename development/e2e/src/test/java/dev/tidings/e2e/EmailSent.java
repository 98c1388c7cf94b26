package dev.tidings.e2e;

import dev.tidings.EventType;
import dev.tidings.Subject;

@EventType("email.sent")
public record EmailSent(@Subject String userId) {}
