package com.acme.avro;

/** Stands in for the class that Avro generates, so that the example compiles without Maven. */
public record OrderPlaced(String getId, long getCents) {}
