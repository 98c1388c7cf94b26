package org.example.kafka.billing;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subject;

/** Goes out as bare JSON with the name of the CRM's class, as the CRM's listener expects it. The subject is the key. */
@EventType(value = "account.opened", exchange = "accounts")
@BinaryMode(headers = "__TypeId__=org.example.kafka.crm.Account")
public record AccountOpened(@Subject String customerId, long number) {}
