package dev.tidings;

/**
 * A handler for one type of command. It runs as a {@link MessageHandler} does, and also returns a reply.
 *
 * @param <C> the command
 * @param <R> its reply
 */
@FunctionalInterface
public interface CommandHandler<C, R> {

    /**
     * Handles a command. It is complete when this returns, even if the reply is a refusal.
     *
     * @param tx publishes the reply and commits after the handler returns, or rolls back if it throws an exception
     * @return the reply. Tidings sends it if the sender expects one
     * @throws Exception to try the command again, with the retries of the subscription. After the last attempt it
     *     becomes a dead letter. A failed attempt sends no reply
     */
    R on(Message<C> message, Transaction tx) throws Exception;
}
