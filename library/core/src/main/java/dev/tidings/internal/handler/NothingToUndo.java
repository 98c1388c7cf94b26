package dev.tidings.internal.handler;

import dev.tidings.ReplyType;

/** The answer to a compensation if its command had no effect here. If the command still arrives, it is ignored. */
@ReplyType("tidings.nothing-to-undo")
public record NothingToUndo() {}
