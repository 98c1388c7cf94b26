package dev.tidings.postgres;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** A thing has moved for the {@code number}-th time. */
@EventType("thing.moved")
record Moved(@Subject String thing, long number) {}
