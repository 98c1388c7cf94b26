package dev.tidings.e2e;

import dev.tidings.EventType;
import dev.tidings.Subject;

@EventType("email.sent")
record EmailSent(@Subject String userId) {}
