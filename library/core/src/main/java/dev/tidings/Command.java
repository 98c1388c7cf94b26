package dev.tidings;

/**
 * A request to one owner, implemented by a record with {@link CommandType}.
 *
 * @param <R> the reply: a record with {@link ReplyType}, or a sealed interface of such records
 */
public interface Command<R> {}
