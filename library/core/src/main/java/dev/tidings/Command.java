package dev.tidings;

/**
 * A request to one owner, implemented by a record with {@link CommandType}.
 *
 * @param <R> the reply: a record with {@link ReplyType}, or a sealed interface of such records. {@code Void} if the
 *     command is only {@linkplain Publisher#send sent}
 */
public interface Command<R> {}
