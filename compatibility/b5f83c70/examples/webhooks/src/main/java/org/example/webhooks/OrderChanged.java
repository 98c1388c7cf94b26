package org.example.webhooks;

import dev.tidings.EventType;
import dev.tidings.Subject;

@EventType("order.changed")
public record OrderChanged(@Subject String order, int version) {}
