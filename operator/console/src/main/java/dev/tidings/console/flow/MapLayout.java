package dev.tidings.console.flow;

import static dev.tidings.console.flow.FlowMap.CONSUMER_X;
import static dev.tidings.console.flow.FlowMap.NODE_HEIGHT;
import static dev.tidings.console.flow.FlowMap.NODE_WIDTH;
import static dev.tidings.console.flow.FlowMap.QUEUE_WIDTH;
import static dev.tidings.console.flow.FlowMap.QUEUE_X;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.tidings.console.flow.FlowMap.Box;
import dev.tidings.console.flow.FlowMap.Node;
import dev.tidings.console.sample.Figures;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Tone;
import dev.tidings.console.web.View;
import dev.tidings.operations.doctor.Finding.Severity;
import dev.tidings.operations.flow.QueueFlow;
import dev.tidings.operations.flow.ServiceFlow;
import dev.tidings.operations.flow.Waiting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Places the parts of a {@link FlowMap}. Queues are grouped by their service, and each publisher stands near its queues.
 * Of many queues, it draws those with findings or a pile, and folds the others into one box for each service.
 */
final class MapLayout {

    private static final int MOST_BOXES = 30;

    /** Smaller depths come and go between two samples, and would make the map jump. */
    private static final int PILE = 100;

    private static final int HUES = 6;
    private static final int TOP = 28;
    private static final int ONE_LINE = 28;
    private static final int TWO_LINES = 46;
    private static final int BOX_GAP = 5;
    private static final int NODE_GAP = 16;

    private final FlowPage page;
    private final View view;
    private final List<String> services;
    private final List<Box> boxes = new ArrayList<>();
    private final List<Node> consumers = new ArrayList<>();
    private final Map<String, List<Box>> targets = new HashMap<>();
    private final List<Origin> entering = new ArrayList<>();
    private int bottom = TOP;
    private int folded;

    MapLayout(FlowPage page, View view) {
        this.page = page;
        this.view = view;
        this.services =
                page.sample().flow().services().stream().map(ServiceFlow::name).toList();
    }

    FlowMap map() {
        var drawn = drawn();
        page.queues().stream()
                .sorted(comparing(QueueFlow::name))
                .collect(groupingBy(QueueFlow::service, TreeMap::new, toList()))
                .forEach((service, queues) -> addGroups(service, queues, drawn));
        var publishers = publishers();
        int lowest = publishers.isEmpty() ? 0 : publishers.getLast().y() + NODE_HEIGHT;
        return new FlowMap(Math.max(bottom - NODE_GAP, lowest) + 2, publishers, boxes, consumers, folded);
    }

    private Set<QueueFlow> drawn() {
        var drawn = Collections.newSetFromMap(new IdentityHashMap<QueueFlow, Boolean>());
        boolean allFit = page.queues().size() <= MOST_BOXES;
        for (var queue : page.queues()) if (drawn.size() < MOST_BOXES && (allFit || standsOut(queue))) drawn.add(queue);
        for (var queue : page.queues())
            if (drawn.size() < MOST_BOXES && queue.service().equals(page.focus())) drawn.add(queue);
        return drawn;
    }

    private static boolean standsOut(QueueFlow queue) {
        return queue.severity() != Severity.NOTE
                || queue.waiting().count() + queue.queue().retries().count() >= PILE;
    }

    /** A drawn forwarder leads to the other system, and not to its service. */
    private void addGroups(String service, List<QueueFlow> queues, Set<QueueFlow> drawn) {
        var leaving = queues.stream()
                .filter(each -> each.queue().bridge().forwardsTo() != null && drawn.contains(each))
                .toList();
        var staying = queues.stream().filter(each -> !leaving.contains(each)).toList();
        if (!staying.isEmpty())
            addGroup(service, staying, drawn, (y, edges) -> node(service, consuming(service), y, edges));
        for (var each : leaving) {
            var to = requireNonNull(each.queue().bridge().forwardsTo());
            addGroup(service, List.of(each), drawn, (y, edges) -> outside(each, to, "forwarded by ", y, edges));
        }
    }

    /** Makes a node at a height. */
    private interface Place {
        Node at(int y, List<String> edges);
    }

    /** A node of the first column, with the boxes to which it leads. */
    private record Origin(List<Box> targets, Place place) {}

    private void addGroup(String service, List<QueueFlow> queues, Set<QueueFlow> drawn, Place consumer) {
        int top = bottom;
        int first = boxes.size();
        if (queues.stream().filter(each -> !drawn.contains(each)).count() == 1) drawn.addAll(queues);
        var rest = queues.stream().filter(each -> !drawn.contains(each)).toList();
        boolean isOneLine = rest.size() == queues.size()
                || (queues.size() == 1 && detail(queues.getFirst()).isEmpty());
        if (isOneLine) bottom += (NODE_HEIGHT - ONE_LINE) / 2;
        for (var queue : queues) if (drawn.contains(queue)) add(box(queue), List.of(queue));
        if (!rest.isEmpty()) add(fold(service, rest, rest.size() < queues.size()), rest);
        int height = Math.max(bottom - BOX_GAP - top, NODE_HEIGHT);
        int middle = top + height / 2;
        var edges = boxes.subList(first, boxes.size()).stream()
                .map(box -> curve(QUEUE_X + QUEUE_WIDTH, box.middle(), CONSUMER_X, middle))
                .toList();
        consumers.add(consumer.at(middle - NODE_HEIGHT / 2, edges));
        bottom = top + height + NODE_GAP;
    }

    private void add(Box box, List<QueueFlow> queues) {
        boxes.add(box);
        var queue = queues.getFirst();
        var from = queue.queue().bridge().acceptsFrom();
        if (from != null && !box.name().isEmpty())
            entering.add(new Origin(List.of(box), (y, edges) -> outside(queue, from, "accepted by ", y, edges)));
        bottom += box.height() + BOX_GAP;
        queues.stream()
                .flatMap(each -> each.publishers().stream())
                .distinct()
                .forEach(publisher -> targets.computeIfAbsent(publisher, any -> new ArrayList<>())
                        .add(box));
    }

    private Box box(QueueFlow queue) {
        var detail = detail(queue);
        var depth = queue.queue().isBroadcast() ? "broadcast" : Figures.count(queue.waiting());
        return new Box(
                queue.name(),
                shortened(queue.name(), 47 - depth.length()),
                depth,
                shortened(detail, 62),
                Links.to("flow/queue", "service", queue.service(), "queue", queue.name()),
                Figures.tone(queue.severity()),
                bottom,
                detail.isEmpty() ? ONE_LINE : TWO_LINES);
    }

    private static String detail(QueueFlow queue) {
        var facts = new StringJoiner(" · ");
        if (Figures.toneOfState(queue) == Tone.WARNING || Figures.toneOfState(queue) == Tone.ERROR)
            facts.add(Figures.state(queue));
        var waiting = queue.waiting();
        if (waiting.oldest() != null || (waiting.count() > 0 && standsOut(queue))) facts.add(Figures.age(waiting));
        var retries = queue.queue().retries();
        if (retries.count() > 0) facts.add(Figures.count(retries) + (retries.count() == 1 ? " retry" : " retries"));
        var dead = queue.queue().deadLetters();
        if (dead.count() > 0) facts.add(Figures.count(dead) + (dead.count() == 1 ? " dead letter" : " dead letters"));
        return facts.toString();
    }

    private Box fold(String service, List<QueueFlow> queues, boolean isMore) {
        folded += queues.size();
        var label = Formats.plural(queues.size(), isMore ? "more queue" : "queue");
        var depth = Waiting.sum(
                queues.stream().filter(each -> !each.queue().isBroadcast()).map(QueueFlow::waiting));
        var worst = Collections.max(queues, comparing(QueueFlow::severity)).severity();
        var href = Links.to("flow", "service", service) + (service.equals(page.focus()) ? "#queues" : "");
        return new Box("", label, Figures.count(depth), "", href, Figures.tone(worst), bottom, ONE_LINE);
    }

    private String consuming(String service) {
        var queues = page.sample().flow().queuesOf(service);
        var counts = queues.stream()
                .map(QueueFlow::consumers)
                .filter(count -> count != null)
                .toList();
        return counts.isEmpty()
                ? Formats.plural(queues.size(), "queue")
                : Formats.plural(counts.stream().mapToLong(Integer::longValue).sum(), "consumer");
    }

    /** Puts each publisher as near to the middle of its queues as the others allow. */
    private List<Node> publishers() {
        var known = page.publishers().stream()
                .filter(each -> !each.publications().isEmpty()
                        || each.backlogs().outbox().count() > 0)
                .map(each -> new Origin(
                        targets.getOrDefault(each.name(), List.of()),
                        (y, edges) -> node(each.name(), outbox(each.backlogs().outbox()), y, edges)));
        var sorted = Stream.concat(known, entering.stream())
                .sorted(comparingDouble(this::wanted))
                .toList();
        var nodes = new ArrayList<Node>();
        int free = TOP;
        for (int i = 0; i < sorted.size(); i++) {
            var origin = sorted.get(i);
            int lowest = bottom - (sorted.size() - i) * (NODE_HEIGHT + NODE_GAP);
            int y = Math.max(free, Math.min(lowest, (int) wanted(origin) - NODE_HEIGHT / 2));
            var edges = origin.targets().stream()
                    .map(box -> curve(NODE_WIDTH, y + NODE_HEIGHT / 2, QUEUE_X, box.middle()))
                    .toList();
            nodes.add(origin.place().at(y, edges));
            free = y + NODE_HEIGHT + NODE_GAP;
        }
        return nodes;
    }

    private double wanted(Origin origin) {
        return origin.targets().stream().mapToInt(Box::middle).average().orElse(bottom);
    }

    private static String outbox(Waiting outbox) {
        var oldest = outbox.oldest();
        if (outbox.count() == 0) return "outbox empty";
        return "outbox " + Figures.count(outbox) + (oldest == null ? "" : " · " + Formats.age(oldest));
    }

    private Node node(String service, String detail, int y, List<String> edges) {
        var href = Links.to("flow", "service", service);
        var name = view.nameOf(service);
        return new Node(service, name, shortened(name, 28), detail, href, services.indexOf(service) % HUES, y, edges);
    }

    private Node outside(QueueFlow queue, String system, String verb, int y, List<String> edges) {
        var href = Links.to("flow/queue", "service", queue.service(), "queue", queue.name());
        var detail = shortened(verb + view.nameOf(queue.service()), 32);
        return new Node("", system, shortened(system, 28), detail, href, HUES - 1, y, edges);
    }

    private static String curve(int fromX, int fromY, int toX, int toY) {
        int bend = (fromX + toX) / 2;
        return "M" + fromX + " " + fromY + "C" + bend + " " + fromY + " " + bend + " " + toY + " " + toX + " " + toY;
    }

    /** Leaves out the middle, because the names of queues often differ at their end. */
    private static String shortened(String text, int most) {
        if (text.codePointCount(0, text.length()) <= most) return text;
        return text.substring(0, text.offsetByCodePoints(0, most / 2))
                + "…"
                + text.substring(text.offsetByCodePoints(text.length(), -((most - 1) / 2)));
    }
}
