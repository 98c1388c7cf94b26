package org.example.billing;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subject;

/** Goes out as bare JSON with the name of the CRM's class, as the CRM's listener expects it. */
@EventType(value = "account.opened", exchange = "billing", routingKey = "opened")
@BinaryMode(headers = "__TypeId__=org.example.crm.Account")
public record AccountOpened(@Subject String customerId, long number) {}
