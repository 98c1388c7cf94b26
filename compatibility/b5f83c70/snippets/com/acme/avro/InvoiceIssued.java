package com.acme.avro;

/** Stands in for the class that Avro generates. */
public record InvoiceIssued(String orderId, long cents) {}
