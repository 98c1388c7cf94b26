package dev.tidings.spring.test;

import dev.tidings.EventType;
import java.util.UUID;

/** Another service's record for an event of the application. It is outside the packages that the application scans. */
@EventType("club.welcome-sent")
public record WelcomeCopy(UUID userId) {}
