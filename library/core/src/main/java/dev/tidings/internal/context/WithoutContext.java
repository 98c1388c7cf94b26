package dev.tidings.internal.context;

/** The data of a message that Tidings sends to itself outside any context. Publishing interceptors do not see it. */
public interface WithoutContext {}
