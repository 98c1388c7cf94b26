package dev.tidings.eventstore;

/**
 * A stream that a projection skips, because one of its events failed on every attempt.
 *
 * @param version the version of the first event that the projection skips
 * @param why the reason of the failure
 * @param isRetryRequested whether a person has requested another attempt
 */
public record ParkedStream(StreamId stream, long version, String why, boolean isRetryRequested) {}
