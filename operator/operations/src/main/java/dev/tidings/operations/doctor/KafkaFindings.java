package dev.tidings.operations.doctor;

import static java.util.Objects.requireNonNull;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The words for the state of a queue on Kafka. */
record KafkaFindings(KafkaOperations.Queue queue, WatchedQueue watched) {
    private static final String VERB = Tool.COMMAND + " kafka ";

    /** @param owner counts only if the trouble is about a queue */
    static Finding of(Trouble trouble, WatchedQueue owner) {
        var kind = requireNonNull(TroubleKind.of(trouble.code()));
        var name = trouble.name();
        var remedy = switch (kind) {
            case REPLICAS_FEW ->
                "Start the nodes that are down. Give the topic three replicas and min.insync.replicas=2."
                        + " With fewer than three nodes, set flush.messages=1.";
            case PARTITIONS_CHANGED ->
                "Tidings keeps the former number, so each subject stays in order. To use all partitions,"
                        + " stop the publishers, wait until all records are read, and run: " + VERB
                        + "accept-partitions " + name;
            case TOPIC_COMPACTED ->
                "Set cleanup.policy=delete, unless the subscriber needs only the latest record of each key."
                        + " In that case, list the topic in its tidings.broker.kafka.compacted-topics.";
            case TRANSACTION_OPEN ->
                "Find the producer with kafka-transactions.sh describe-producers, and let it commit or abort."
                        + " If the transaction outlasts its timeout, use find-hanging and abort of the same tool.";
            case RETENTION_NEAR ->
                "Raise the topic's retention now, because Kafka also deletes unread records."
                        + " Then start, resume or speed up the subscriber.";
            case RECORDS_LOST ->
                "The events of publishers with Tidings come back by themselves: wait until the audit shows the queue as"
                        + " complete. For other records, repair the subscriber's data. Then run: " + VERB
                        + "clear-lost " + name;
            default -> throw new IllegalArgumentException("Kafka does not report " + kind.code());
        };
        var finding = kind == TroubleKind.REPLICAS_FEW || kind == TroubleKind.PARTITIONS_CHANGED
                ? Finding.of(kind, name, "topic " + name, trouble.reason(), remedy)
                : Finding.of(kind, owner.name(), "queue " + name, trouble.reason(), remedy)
                        .in(owner.service());
        return finding.saying(trouble.reason() + ".");
    }

    /** @param isWanted false for a queue of another service, on which the user needs no rights */
    static Finding unchecked(String queue, String why, boolean isWanted) {
        if (!isWanted) return Finding.note("queue-unchecked", "queue " + queue, why);
        return Finding.warning(
                "queue-unchecked",
                "queue " + queue,
                why,
                "Grant Describe on its group, and Read and DescribeConfigs on its topics. If the user has these rights,"
                        + " check that each partition has a leader.");
    }

    List<Finding> ofGroup(KafkaOperations.State state) {
        var findings = new ArrayList<>(ofMembers());
        for (var topic : queue.bindings().keySet()) {
            if (state.missingTopics().contains(topic))
                findings.add(Finding.error(
                        "topic-missing",
                        about(),
                        "its topic " + topic + " does not exist",
                        "Create the topic. If no service needs it any more, remove each binding: "
                                + (watched.use() == WatchedQueue.Use.UNRECORDED
                                        ? VERB + "unbind " + watched.name() + " " + topic + " PATTERN"
                                        : Tool.COMMAND + " queues unbind " + watched.name())));
        }
        return findings;
    }

    private List<Finding> ofMembers() {
        int members = queue.depth().consumers();
        if (members == 0 && !watched.isPaused())
            return List.of(watched.idleOnPurpose(queue.depth().waiting()).orElseGet(this::unconsumed));
        var note = Finding.note(
                TroubleKind.QUEUE_UNCONSUMED.code(),
                about(),
                "unread records: " + count() + ", members: " + members + bindings());
        var age = queue.age();
        if (watched.isPaused() || watched.isNotedLate() || age == null || age.compareTo(TroubleKind.LATE_AFTER) <= 0)
            return List.of(note);
        return List.of(note, InstanceFindings.of(TroubleKind.QUEUE_LATE.late(watched.name(), 1, age), ""));
    }

    private Finding unconsumed() {
        long unread = queue.depth().waiting();
        var finding = Finding.of(
                        TroubleKind.QUEUE_UNCONSUMED,
                        watched.name(),
                        about(),
                        "its group has no members; unread records: " + count() + bindings(),
                        "Start the service that subscribes. It does not consume during a pause, or while its circuit breaker is"
                                + " open or its database is down. "
                                + watched.howToEnd("If no service needs the queue any more, run: " + VERB
                                        + "remove-queue " + watched.name()))
                .saying("Its consumer group has no members, and " + Sentences.count(unread, "unread record") + ".");
        return unread == 0 ? finding.asWarning() : finding;
    }

    List<Finding> ofDeadLetters() {
        if (queue.depth().waiting() == 0) return List.of();
        return List.of(Finding.of(
                        TroubleKind.BROKER_DEAD_LETTERS,
                        watched.name(),
                        "queue " + watched.deadLetters(),
                        "has dead letters: " + count(),
                        "Read the topic " + queue.topic()
                                + " with Kafka's tools: the headers say why. Fix the cause, and publish them again with their ids."
                                + " Then delete them with kafka-delete-records.sh. See docs/operations/kafka.md.")
                .saying("It has " + Sentences.count(queue.depth().waiting(), "dead letter") + "."));
    }

    private String about() {
        return "queue " + watched.name();
    }

    private String count() {
        var age = queue.age();
        return queue.depth().waiting() + (age == null ? "" : ", the oldest for " + Ages.text(age));
    }

    private String bindings() {
        if (queue.bindings().isEmpty()) return "";
        return queue.bindings().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", ", "; bound to ", ""));
    }
}
