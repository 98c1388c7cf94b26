package dev.tidings.saga;

import dev.tidings.Transaction;

/**
 * A change in the saga's own database.
 *
 * @param <S> the saga's state
 */
@FunctionalInterface
public interface LocalChange<S> {

    /**
     * Makes the change in the transaction in which the saga continues: both take effect, or neither. It may publish
     * messages.
     *
     * @return the new state of the saga
     * @throws Exception to roll back; Tidings tries again later
     */
    S make(S state, Transaction tx) throws Exception;
}
