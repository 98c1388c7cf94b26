package org.example.kafka.billing;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subject;

/** The CRM's message. Spring Kafka names it by the CRM's class. */
@EventType(value = "customer.created", exchange = "customers")
@BinaryMode(headers = "__TypeId__=org.example.kafka.crm.Customer")
public record CustomerCreated(@Subject String id, String email) {}
