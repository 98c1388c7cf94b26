package dev.tidings.internal.change;

import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.text.LogText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The refusals and the troubles of a change, each with its remedy. */
final class ChangeTexts {
    private static final String TOOL = "tidings queues ";

    private ChangeTexts() {}

    static String otherOwner(String owner, String own) {
        return "The tables of Tidings in this schema belong to " + LogText.of(owner) + ", and this is "
                + LogText.of(own) + ". Give each application its own schema"
                + Advice.either(". ", ": set tidings.store.schema. ") + sameOwner(owner);
    }

    static String foreignQueue(String queue, String owner, String own) {
        var other = LogText.of(owner);
        return "The queue " + queue + " belongs to " + other + ", and this is " + LogText.of(own)
                + ". Each would get only a part of its messages, so give this subscription another name. "
                + "To take the queue over, let that application finish its retries and dead letters, stop it, and then "
                + Advice.either(
                        "add takenFrom(\"" + other + "\").",
                        "set tidings.subscriptions.\"" + queue + "\".taken-from=" + other + ".")
                + " The following applies only if both have one schema, or no database. " + sameOwner(owner);
    }

    static String stillRead(String queue, String owner) {
        return "The queue " + queue + " cannot be taken from " + LogText.of(owner)
                + " while it has consumers. Each would get"
                + " only a part of its messages. Let that application finish its retries and dead letters, and stop it. A killed"
                + " instance counts for up to a minute.";
    }

    /** Order, ticks and the identity of messages follow the source, so a new name must not change that. */
    private static String sameOwner(String owner) {
        var other = LogText.of(owner);
        return "If this is that application under a new name, keep its source: "
                + Advice.either("call source(\"" + other + "\").", "set tidings.source=" + other + ".")
                + " If it is another role of that application, with other work, "
                + Advice.either("call owner(\"" + other + "\").", "set tidings.owner=" + other + ".");
    }

    static String otherTransport(String other, String own) {
        return "Another instance uses this store with " + other + ", and this one uses " + own
                + ". They would share the outbox, so a message could take the wrong transport. Stop that instance; a killed one"
                + " counts for half a minute. If the service publishes nothing, "
                + Advice.either(
                        "call Tidings.builder().besideOtherTransport().",
                        "set tidings.store.beside-other-transport=true.");
    }

    static String moveBesideOtherTransport(ServicePast.Instance other) {
        return "The instance " + other.name() + " uses this store with " + other.transport()
                + ", so no work can move between queues. Stop it, or remove formerly. A killed instance counts for half"
                + " a minute.";
    }

    static String twoHeirs(Route one, Route other) {
        return "The queues " + one.queue() + " and " + other.queue() + " both get " + one.what()
                + ", but only one can continue its work. To split a handler, give each part a queue with a new"
                + " name, and let each name the old queue in formerly. If a handler does new work, give it a queue with a new name and "
                + formerly("") + ".";
    }

    static String twoFormers(Route heir, Route one, Route other) {
        return "Subscription " + heir.queue() + " cannot continue both " + one.queue() + " and " + other.queue()
                + ", because each has its own progress with " + one.what()
                + ". Keep both subscriptions. Or first remove that"
                + " handler from one, deploy, and run " + TOOL + "unbind with its name.";
    }

    static String otherKind(Route heir, Route former) {
        return "Subscription " + heir.queue() + " gets " + heir.what() + ", and cannot continue " + former.what()
                + " of "
                + former.queue() + ", because only one of them is a pattern. First deploy the new name with the old"
                + " handlers. Change them when the work has moved.";
    }

    static String otherReader(String queue) {
        return "an instance of another version reads " + queue + ". Finish or undo the deployment. If another role of"
                + " the service keeps that queue, stop its instances until the work has moved";
    }

    static String dividedKeys(Route former) {
        return "The queue " + former.queue() + " is bound with " + former.key()
                + ", and its successors with fewer keys."
                + " The other messages would be lost. First deploy " + former.queue()
                + " with the routing keys of all its successors, and run " + TOOL + "unbind " + former.queue() + ".";
    }

    static String unrecorded(String former) {
        return "A subscription has " + formerly(former)
                + ". The broker has that queue, but this store has never recorded it,"
                + " so its work cannot move. First deploy a version with all its handlers on " + former
                + ". If it belongs to another service or to a deleted database, remove formerly.";
    }

    static String rename(Differences.Rename rename) {
        var queue = rename.route().queue();
        var former = rename.former().route().queue();
        return "Subscription " + queue + " seems to replace the queue " + former + ", which also gets "
                + rename.route().what()
                + ". Messages would take effect twice, or stay there. To continue its work, add "
                + formerly(former) + ", or the property tidings.subscriptions[" + queue + "].formerly: " + former
                + ". If it does other work, add .formerly(), or leave the property empty.";
    }

    static String misspelt(Set<String> formers) {
        return formers.isEmpty() ? "" : " Its formerly names " + formers + ", which this store does not know.";
    }

    private static String formerly(String queue) {
        return ".formerly(" + (queue.isEmpty() ? "" : '"' + queue + '"') + ")";
    }

    static String leftBindings(String queue, List<Route> routes) {
        var bindings = routes.stream()
                .map(each -> each.type().isEmpty()
                                || each.key().isEmpty()
                                || each.key().equals(each.type())
                        ? each.what()
                        : each.type() + " with the key " + each.key());
        return "It still gets " + bindings.distinct().collect(Collectors.joining(", "))
                + ", which no running instance subscribes to. Deploy the handler again, or run " + TOOL + "unbind "
                + queue;
    }

    static String leftQueue(String queue) {
        return "Messages wait, and no running instance subscribes to it. Start one, or add " + formerly(queue)
                + " to the subscription that replaces it. If another service has taken the queue over, run " + TOOL
                + "forget " + queue + ". If nobody needs the messages, run " + TOOL + "remove "
                + queue;
    }

    static String foreignConsumers(String queue) {
        return "the queue " + queue + " has a consumer. If it belongs to another service, run " + TOOL + "forget "
                + queue;
    }
}
