package org.example.scores;

import dev.tidings.EventType;
import dev.tidings.ShortForm;
import dev.tidings.Subject;

/** Goes out as {@code {id, timestamp, type, data}}. The events of one user stay in order, whoever has sent them. */
@ShortForm
@EventType("user.scored")
public record UserScored(@Subject String user, int points) {}
