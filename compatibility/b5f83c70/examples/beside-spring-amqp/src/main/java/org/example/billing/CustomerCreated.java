package org.example.billing;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subject;

/** The CRM's message. Spring AMQP names it by the CRM's class. */
@EventType(value = "customer.created", exchange = "crm", routingKey = "created")
@BinaryMode(headers = "__TypeId__=org.example.crm.Customer")
public record CustomerCreated(@Subject String id, String email) {}
