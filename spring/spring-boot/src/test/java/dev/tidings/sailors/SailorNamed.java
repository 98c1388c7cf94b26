package dev.tidings.sailors;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;

/** Has a package of its own, because each application that finds it needs a master key. */
@EventType("sailor.named")
public record SailorNamed(@Subject String sailor, @Personal String name) {}
