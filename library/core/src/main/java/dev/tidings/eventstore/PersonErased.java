package dev.tidings.eventstore;

import dev.tidings.EventType;
import dev.tidings.Subject;

/**
 * The event that tells projections to delete their copies of a person's
 * {@linkplain dev.tidings.Personal personal data}. Each {@linkplain Projection#shards shard} of a projection gets it.
 *
 * @param person the person's id
 */
@EventType("tidings.person-erased")
public record PersonErased(@Subject String person) {}
