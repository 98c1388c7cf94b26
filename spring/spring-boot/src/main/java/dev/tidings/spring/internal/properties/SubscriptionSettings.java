package dev.tidings.spring.internal.properties;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.Ordering;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.internal.subscription.QueueSubscription;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The properties {@code tidings.subscriptions.*}. A key is the name of a queue, which contains dots, followed by a
 * setting. The name may be plain, in quotes or in brackets.
 *
 * @param isSlice whether the context has only a part of the application, and so may lack the handlers of a queue
 */
public record SubscriptionSettings(Map<String, String> values, boolean isSlice) {

    private static final int HIGHEST_CONCURRENCY = 32_767;
    private static final int HIGHEST_RATE = 1_000_000;
    private static final int LARGEST_BATCH = 50;

    public SubscriptionSettings {
        values = Map.copyOf(values);
    }

    public SubscriptionSettings(Map<String, String> values) {
        this(values, false);
    }

    /** Each of Spring Boot's test slices switches the auto-configuration off with this property. */
    public static SubscriptionSettings of(Map<String, String> values, Environment environment) {
        boolean isWhole =
                environment.getProperty(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY, Boolean.class, true);
        return new SubscriptionSettings(values, !isWhole);
    }

    /**
     * Settings in the order in which they apply. {@code batched=1} comes before {@code at-least-once=true}, which
     * excludes batches.
     */
    private enum Setting {
        BATCHED("batched") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.batched(number(key, value, LARGEST_BATCH));
            }
        },
        AT_LEAST_ONCE("at-least-once") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                if (bool(key, value)) return subscription.atLeastOnce();
                if (subscription.isOnce()) return subscription;
                throw new InvalidPropertyException(
                        key, "is false, but the Subscription bean says atLeastOnce()", "Remove one of the two.");
            }
        },
        ORDERED("ordered") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.ordered(ordering(key, value));
            }
        },
        RETRY_INITIAL("retry.initial") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> {
                    var initial = duration(key, value);
                    var max = backoff.max().compareTo(initial) < 0 ? initial : backoff.max();
                    return backoff.max(max).initial(initial);
                });
            }
        },
        RETRY_MULTIPLIER("retry.multiplier") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> backoff.multiplier(Double.parseDouble(value)));
            }
        },
        RETRY_MAX("retry.max") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> backoff.max(duration(key, value)));
            }
        },
        RETRY_JITTER("retry.jitter") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> backoff.jitter(Double.parseDouble(value)));
            }
        },
        RETRY_IMMEDIATE("retry.immediate") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> backoff.immediately(Integer.parseInt(value)));
            }
        },
        RETRY_ATTEMPTS("retry.attempts") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return retry(subscription, key, value, backoff -> backoff.attempts(Integer.parseInt(value)));
            }
        },
        MAX_PER_SECOND("max-per-second") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.maxPerSecond(number(key, value, HIGHEST_RATE));
            }
        },
        AGE_BUDGET("age-budget") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                var budget = duration(key, value);
                if (budget.isPositive()) return subscription.ageBudget(budget);
                throw new InvalidPropertyException(key, "is '" + value + "'", "Set it to a duration such as 30s.");
            }
        },
        TIMEOUT("timeout") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                var timeout = duration(key, value);
                if (timeout.isPositive() && timeout.compareTo(Duration.ofDays(1)) <= 0)
                    return subscription.timeout(timeout);
                throw new InvalidPropertyException(
                        key, "is '" + value + "'", "Set it to a duration such as 30s, up to 1d.");
            }
        },
        PLATFORM_THREADS("platform-threads") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                if (bool(key, value)) return subscription.platformThreads();
                if (!QueueSubscription.from(subscription).isOnPlatformThreads()) return subscription;
                throw new InvalidPropertyException(
                        key, "is false, but the subscription says platformThreads()", "Remove one of the two.");
            }
        },
        TYPE_FROM("type-from") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.typeFrom(place(key, value));
            }
        },
        ALWAYS_BARE("always-bare") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return bool(key, value) ? subscription.alwaysBare() : subscription;
            }
        },
        ID_IS_SUBJECT("id-is-subject") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return bool(key, value) ? subscription.idIsSubject() : subscription;
            }
        },
        SKIP_REUSED_IDS("skip-reused-ids") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return bool(key, value) ? subscription.skipReusedIds() : subscription;
            }
        },
        ID_FROM("id-from") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.idFrom(place(key, value));
            }
        },
        SUBJECT_FROM("subject-from") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.subjectFrom(place(key, value));
            }
        },
        ASSUME_SOURCE("assume-source") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                try {
                    return subscription.assumeSource(URI.create(value));
                } catch (IllegalArgumentException | ConfigurationException e) {
                    throw new InvalidPropertyException(
                            key, "is '" + value + "'", "Set it to a URI such as urn:shop:user-service.");
                }
            }
        },
        SHARED("shared") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                if (bool(key, value)) return subscription.shared();
                if (!QueueSubscription.from(subscription).identity().isShared()) return subscription;
                throw new InvalidPropertyException(
                        key, "is false, but the Subscription bean says shared()", "Remove one of the two.");
            }
        },
        TAKEN_FROM("taken-from") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.takenFrom(value);
            }
        },
        HEAL("heal") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                if (!bool(key, value)) return subscription.withoutHealing();
                if (QueueSubscription.from(subscription).identity().heals()) return subscription;
                throw new InvalidPropertyException(
                        key, "is true, but the Subscription bean says withoutHealing()", "Remove one of the two.");
            }
        },
        FORMERLY("formerly") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.formerly(StringUtils.tokenizeToStringArray(value, ","));
            }
        },
        CONCURRENCY("concurrency") {
            @Override
            Subscription apply(Subscription subscription, String key, String value) {
                return subscription.concurrency(number(key, value, HIGHEST_CONCURRENCY));
            }
        };

        private final String suffix;

        Setting(String name) {
            this.suffix = "." + name;
        }

        abstract Subscription apply(Subscription subscription, String key, String value);
    }

    private record Value(String key, String text) {}

    /** @throws InvalidPropertyException if a setting is unknown or malformed, or its queue has no subscription */
    public List<Subscription> appliedTo(Collection<Subscription> subscriptions) {
        var byQueue = byQueue(subscriptions.stream().map(Subscription::queue).toList());
        var applied = new ArrayList<Subscription>();
        for (var subscription : subscriptions) {
            var result = subscription;
            for (var each : byQueue.getOrDefault(subscription.queue(), Map.of()).entrySet())
                result = each.getKey()
                        .apply(
                                result,
                                each.getValue().key(),
                                each.getValue().text().strip());
            applied.add(result);
        }
        return applied;
    }

    private Map<String, Map<Setting, Value>> byQueue(List<String> queues) {
        var byQueue = new HashMap<String, Map<Setting, Value>>();
        new TreeMap<>(values).forEach((indexed, value) -> {
            var name = indexed.replaceFirst("(?<=\\.formerly)\\.\\d+$", ""); // an element of a YAML list
            var key = "tidings.subscriptions." + name;
            var setting = setting(name, key);
            var queue = unquoted(name.substring(0, name.length() - setting.suffix.length()));
            if (!queues.contains(queue) && !isSlice)
                throw new InvalidPropertyException(
                        key,
                        "is set, but there is no subscription to the queue " + queue,
                        queues.isEmpty()
                                ? "Remove it, or add a subscription to the queue."
                                : "Correct the name, or remove it. The queues are: " + String.join(", ", queues) + ".");
            byQueue.computeIfAbsent(queue, each -> new EnumMap<>(Setting.class))
                    .merge(
                            setting,
                            new Value(key, value),
                            (first, next) ->
                                    setting == Setting.FORMERLY ? new Value(key, first.text() + "," + value) : next);
        });
        return byQueue;
    }

    private static Setting setting(String name, String key) {
        return Stream.of(Setting.values())
                .filter(setting -> name.endsWith(setting.suffix))
                .findAny()
                .orElseThrow(() -> new InvalidPropertyException(
                        key,
                        "is not a setting of a subscription",
                        "Settings after tidings.subscriptions.\"<queue>\": "
                                + Stream.of(Setting.values())
                                        .map(setting -> setting.suffix)
                                        .sorted()
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    private static int number(String key, String value, int highest) {
        try {
            int number = Integer.parseInt(value);
            if (number >= 1 && number <= highest) return number;
        } catch (NumberFormatException e) {
            // reported below, with the range
        }
        throw new InvalidPropertyException(key, "is '" + value + "'", "Set it to a number from 1 to " + highest + ".");
    }

    private static Subscription retry(
            Subscription subscription, String key, String value, UnaryOperator<Backoff> change) {
        try {
            return subscription.retry(change.apply(subscription.backoff()));
        } catch (IllegalArgumentException e) { // NumberFormatException too
            throw new InvalidPropertyException(
                    key, "is '" + value + "': " + e.getMessage(), "See the Javadoc of Backoff for valid values.");
        }
    }

    private static Duration duration(String key, String value) {
        try {
            return DurationStyle.detectAndParse(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(key, "is '" + value + "'", "Set it to a duration: 500ms, 10s, 5m, 1h.");
        }
    }

    private static Place place(String key, String value) {
        try {
            return Place.parse(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(key, "is '" + value + "'", "Correct it: " + e.getMessage() + ".");
        }
    }

    private static Ordering ordering(String key, String value) {
        for (var ordering : Ordering.values()) if (ordering.name().equalsIgnoreCase(value)) return ordering;
        throw new InvalidPropertyException(key, "is '" + value + "'", "Set it to block, skip or none.");
    }

    private static boolean bool(String key, String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidPropertyException(key, "is '" + value + "'", "Set it to true or false.");
        };
    }

    private static String unquoted(String queue) {
        boolean quoted = queue.length() > 1 && queue.startsWith("\"") && queue.endsWith("\"");
        return quoted ? queue.substring(1, queue.length() - 1) : queue;
    }
}
