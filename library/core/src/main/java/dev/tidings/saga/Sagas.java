package dev.tidings.saga;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sagas of a database, for operators and for services that need their state. Each call is a transaction of its own.
 * Thread-safe.
 */
public interface Sagas {

    /**
     * Returns the saga with this name and business key, or null.
     *
     * @throws IllegalStateException if several tenants have such a saga
     */
    @Nullable
    SagaView find(String name, String key);

    /** Returns the saga of one {@linkplain Saga#within tenant} with this name and business key, or null. */
    @Nullable
    SagaView find(String name, String key, String tenant);

    /** Returns the saga with this id, or null. */
    @Nullable
    SagaView find(UUID id);

    /** Returns matching sagas, the newest first. Each has its state, so choose a limit that fits into the heap. */
    List<SagaView> list(SagaFilter filter, int limit);

    /** Returns the whole log of a saga, the oldest entry first: one entry for each reply, timeout and request. */
    List<SagaTransition> log(UUID id);

    /**
     * Sends a request to a saga. The instance that runs it applies the request within two seconds. A later request
     * replaces an earlier one that is still pending.
     *
     * @param why the reason, for the saga's log
     * @return false if the saga does not exist, or its status does not allow the request
     */
    boolean request(UUID id, SagaRequest request, String why);

    /**
     * Conditions for {@link #list}.
     *
     * @param name null for any name
     * @param status null for any status
     */
    record SagaFilter(@Nullable String name, @Nullable SagaStatus status) {

        /** Selects all sagas. */
        public static final SagaFilter ALL = new SagaFilter(null, null);
    }

    /** The state of one saga. */
    interface SagaView {

        /** Returns the id, as in logs and in the table {@code saga}. */
        UUID id();

        /** Returns the name of its definition. */
        String name();

        /** Returns the version of the definition with which it began. */
        int version();

        /** Returns the business key, such as an order's id. */
        String key();

        /** Returns the status. */
        SagaStatus status();

        /** Returns why the saga cannot complete, or null if it can. */
        @Nullable
        String reason();

        /** Returns the application's state, as the format writes it. */
        String state();

        /** Returns the steps that the saga has reached, in that order. */
        List<StepView> steps();

        /** Returns the id that all messages of the saga share. */
        String correlationId();

        /** Returns when the next timeout or retry is due, or null if there is none. */
        @Nullable
        Instant due();

        /** Returns why the saga could not continue when it was due, or null if it could. */
        @Nullable
        Failing failing();

        /** Returns when the saga began. */
        Instant begun();

        /** Returns when the saga last changed. */
        Instant changed();
    }

    /** The reason why a saga cannot continue. Tidings tries again after longer and longer pauses. */
    interface Failing {

        /** Returns how often the saga has failed in a row. */
        int times();

        /** Returns when it last failed. */
        Instant last();

        /** Returns one sentence about the last failure. */
        String why();
    }

    /** The state of one step. */
    interface StepView {

        /** Returns the name in the definition. */
        String name();

        /** Returns the progress of the step. */
        StepPhase phase();

        /** Returns how many commands were sent, to do the step and to undo it. */
        int attempt();
    }

    /** One entry of a saga's log. */
    interface SagaTransition {

        /** Returns when the saga changed. */
        Instant at();

        /** Returns the type of the message that changed the saga, or another cause, such as a timeout. */
        String cause();

        /** Returns the id of the message, or null for another cause. */
        @Nullable
        String causeId();

        /** Returns the status before the change, or null for the first entry. */
        @Nullable
        SagaStatus from();

        /** Returns the status after the change. */
        SagaStatus to();

        /** Returns the steps that changed, each with its phase before and after. */
        String steps();

        /**
         * Returns the changed members of the application's state, as the format writes them, or null if none changed.
         */
        @Nullable
        String changed();
    }
}
