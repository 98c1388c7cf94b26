package dev.tidings.postgres;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Subject;

@CommandType("stock.reserve")
record Reserve(@Subject String order) implements Command<Reserve.Reply> {
    record Reply() {}
}
