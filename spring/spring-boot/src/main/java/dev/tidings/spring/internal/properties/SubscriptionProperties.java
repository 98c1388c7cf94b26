package dev.tidings.spring.internal.properties;

import dev.tidings.Ordering;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;

/**
 * The settings of a subscription, as an IDE completes them. The build makes this class the value of
 * {@code tidings.subscriptions} in the metadata. Spring never binds it, because it would cut a queue's name at the first
 * dot. {@link SubscriptionSettings} reads the keys instead.
 *
 * <p>An IDE takes the keys below a map from the class of its values, and shows only their Javadoc. Spring Tools shows that
 * of a getter, and nothing for a record. IntelliJ IDEA shows that of the field for a setter. So this class is a bean, each
 * text stands twice, and each text names the default.
 */
@ConfigurationPropertiesSource
public final class SubscriptionProperties {

    /** Number of messages that this instance handles at the same time, 1 to 32767. Default: 32. */
    private int concurrency = 32;

    /** Number of messages that this instance begins to handle each second, retries included. Default: no limit. */
    private @Nullable Integer maxPerSecond;

    /** Largest number of messages in one transaction, 1 to 50. A handler of lists gets 50 without it. Default: 1. */
    private int batched = 1;

    /** Whether to skip the inbox, so that a message that comes twice is handled twice. Default: false. */
    private boolean atLeastOnce = false;

    /** Whether handlers run on platform threads, for long computations or native code. Default: false. */
    private boolean platformThreads = false;

    /**
     * Order of messages with one subject. They wait behind a failed one with block, and pass it with skip. Default:
     * block.
     */
    private Ordering ordered = Ordering.BLOCK;

    /** Time after which a handler is interrupted and its attempt fails, at most 1d. Default: no limit. */
    private @Nullable Duration timeout;

    /** Age of a waiting message from which the log, the health and an alert report it. Default: no budget. */
    private @Nullable Duration ageBudget;

    /** Queues of this service whose work this queue continues after a rename, split or merge. Default: no queue. */
    private @Nullable List<String> formerly;

    /** Whether services with other stores read this queue on purpose. Default: false. */
    private boolean shared = false;

    /** Whether the queue fetches the messages that the broker has dropped. Default: true. */
    private boolean heal = true;

    /**
     * Place of the type in bare JSON: header:NAME, field:NAME, routing-key, message-type or constant:TYPE. Default:
     * only CloudEvents are read.
     */
    private @Nullable String typeFrom;

    /** Place of the id in bare JSON: header:NAME, field:NAME or message-id. Default: no id. */
    private @Nullable String idFrom;

    /** Place of the subject in bare JSON, such as header:NAME or field:NAME. Default: no subject. */
    private @Nullable String subjectFrom;

    /** Source of bare JSON, such as urn:shop:user-service. Default: urn:tidings:bare: and the type. */
    private @Nullable URI assumeSource;

    /** Whether type-from and id-from win over the headers of a CloudEvent. Default: false. */
    private boolean alwaysBare = false;

    /** Whether each type comes only once for each subject, so that the subject may be the id. Default: false. */
    private boolean idIsSubject = false;

    /** Whether a message with a known id is skipped even if its content differs. Default: false. */
    private boolean skipReusedIds = false;

    /** Owner of the application from which this one takes the queue over. Default: none. */
    private @Nullable String takenFrom;

    /** Attempts after a failure, and the delays between them. */
    private Retry retry = new Retry();

    /** Number of messages that this instance handles at the same time, 1 to 32767. Default: 32. */
    public int getConcurrency() {
        return concurrency;
    }

    public void setConcurrency(int concurrency) {
        this.concurrency = concurrency;
    }

    /** Number of messages that this instance begins to handle each second, retries included. Default: no limit. */
    public @Nullable Integer getMaxPerSecond() {
        return maxPerSecond;
    }

    public void setMaxPerSecond(@Nullable Integer maxPerSecond) {
        this.maxPerSecond = maxPerSecond;
    }

    /** Largest number of messages in one transaction, 1 to 50. A handler of lists gets 50 without it. Default: 1. */
    public int getBatched() {
        return batched;
    }

    public void setBatched(int batched) {
        this.batched = batched;
    }

    /** Whether to skip the inbox, so that a message that comes twice is handled twice. Default: false. */
    public boolean isAtLeastOnce() {
        return atLeastOnce;
    }

    public void setAtLeastOnce(boolean atLeastOnce) {
        this.atLeastOnce = atLeastOnce;
    }

    /** Whether handlers run on platform threads, for long computations or native code. Default: false. */
    public boolean isPlatformThreads() {
        return platformThreads;
    }

    public void setPlatformThreads(boolean platformThreads) {
        this.platformThreads = platformThreads;
    }

    /**
     * Order of messages with one subject. They wait behind a failed one with block, and pass it with skip. Default:
     * block.
     */
    public Ordering getOrdered() {
        return ordered;
    }

    public void setOrdered(Ordering ordered) {
        this.ordered = ordered;
    }

    /** Time after which a handler is interrupted and its attempt fails, at most 1d. Default: no limit. */
    public @Nullable Duration getTimeout() {
        return timeout;
    }

    public void setTimeout(@Nullable Duration timeout) {
        this.timeout = timeout;
    }

    /** Age of a waiting message from which the log, the health and an alert report it. Default: no budget. */
    public @Nullable Duration getAgeBudget() {
        return ageBudget;
    }

    public void setAgeBudget(@Nullable Duration ageBudget) {
        this.ageBudget = ageBudget;
    }

    /** Queues of this service whose work this queue continues after a rename, split or merge. Default: no queue. */
    public @Nullable List<String> getFormerly() {
        return formerly;
    }

    public void setFormerly(@Nullable List<String> formerly) {
        this.formerly = formerly;
    }

    /** Whether services with other stores read this queue on purpose. Default: false. */
    public boolean isShared() {
        return shared;
    }

    public void setShared(boolean shared) {
        this.shared = shared;
    }

    /** Whether the queue fetches the messages that the broker has dropped. Default: true. */
    public boolean isHeal() {
        return heal;
    }

    public void setHeal(boolean heal) {
        this.heal = heal;
    }

    /**
     * Place of the type in bare JSON: header:NAME, field:NAME, routing-key, message-type or constant:TYPE. Default:
     * only CloudEvents are read.
     */
    public @Nullable String getTypeFrom() {
        return typeFrom;
    }

    public void setTypeFrom(@Nullable String typeFrom) {
        this.typeFrom = typeFrom;
    }

    /** Place of the id in bare JSON: header:NAME, field:NAME or message-id. Default: no id. */
    public @Nullable String getIdFrom() {
        return idFrom;
    }

    public void setIdFrom(@Nullable String idFrom) {
        this.idFrom = idFrom;
    }

    /** Place of the subject in bare JSON, such as header:NAME or field:NAME. Default: no subject. */
    public @Nullable String getSubjectFrom() {
        return subjectFrom;
    }

    public void setSubjectFrom(@Nullable String subjectFrom) {
        this.subjectFrom = subjectFrom;
    }

    /** Source of bare JSON, such as urn:shop:user-service. Default: urn:tidings:bare: and the type. */
    public @Nullable URI getAssumeSource() {
        return assumeSource;
    }

    public void setAssumeSource(@Nullable URI assumeSource) {
        this.assumeSource = assumeSource;
    }

    /** Whether type-from and id-from win over the headers of a CloudEvent. Default: false. */
    public boolean isAlwaysBare() {
        return alwaysBare;
    }

    public void setAlwaysBare(boolean alwaysBare) {
        this.alwaysBare = alwaysBare;
    }

    /** Whether a message with a known id is skipped even if its content differs. Default: false. */
    public boolean isSkipReusedIds() {
        return skipReusedIds;
    }

    public void setSkipReusedIds(boolean skipReusedIds) {
        this.skipReusedIds = skipReusedIds;
    }

    /** Owner of the application from which this one takes the queue over. Default: none. */
    public @Nullable String getTakenFrom() {
        return takenFrom;
    }

    public void setTakenFrom(@Nullable String takenFrom) {
        this.takenFrom = takenFrom;
    }

    /** Whether each type comes only once for each subject, so that the subject may be the id. Default: false. */
    public boolean isIdIsSubject() {
        return idIsSubject;
    }

    public void setIdIsSubject(boolean idIsSubject) {
        this.idIsSubject = idIsSubject;
    }

    /** Attempts after a failure, and the delays between them. */
    public Retry getRetry() {
        return retry;
    }

    public void setRetry(Retry retry) {
        this.retry = retry;
    }

    /** The keys below {@code retry}. */
    public static final class Retry {

        /** Number of attempts, including the first and the immediate ones, 1 to 10000. Default: 8. */
        private int attempts = 8;

        /** First delay between two attempts. Default: 1s. */
        private Duration initial = Duration.ofSeconds(1);

        /** Factor between two delays, at least 1. Default: 2. */
        private double multiplier = 2.0;

        /** Longest delay between two attempts, at most a year. Default: 128s. */
        private Duration max = Duration.ofSeconds(128);

        /** Random share of each delay, 0 to 1. Default: 0.5. */
        private double jitter = 0.5;

        /** Number of attempts that follow the first one without a delay. Default: 0. */
        private int immediate = 0;

        /** Number of attempts, including the first and the immediate ones, 1 to 10000. Default: 8. */
        public int getAttempts() {
            return attempts;
        }

        public void setAttempts(int attempts) {
            this.attempts = attempts;
        }

        /** First delay between two attempts. Default: 1s. */
        public Duration getInitial() {
            return initial;
        }

        public void setInitial(Duration initial) {
            this.initial = initial;
        }

        /** Factor between two delays, at least 1. Default: 2. */
        public double getMultiplier() {
            return multiplier;
        }

        public void setMultiplier(double multiplier) {
            this.multiplier = multiplier;
        }

        /** Longest delay between two attempts, at most a year. Default: 128s. */
        public Duration getMax() {
            return max;
        }

        public void setMax(Duration max) {
            this.max = max;
        }

        /** Random share of each delay, 0 to 1. Default: 0.5. */
        public double getJitter() {
            return jitter;
        }

        public void setJitter(double jitter) {
            this.jitter = jitter;
        }

        /** Number of attempts that follow the first one without a delay. Default: 0. */
        public int getImmediate() {
            return immediate;
        }

        public void setImmediate(int immediate) {
            this.immediate = immediate;
        }
    }
}
