package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.contracts.Shape.Whole;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Contracts as one HTML page, without external files. */
public final class ContractPage {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private static final String HEAD = """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>TITLE</title><style>
        body{font:15px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem;color:#1e293b}
        h2{margin-top:2.5rem;border-top:1px solid #cbd5e1;padding-top:1rem} h2 small{color:#64748b;font-weight:normal}
        table{border-collapse:collapse;width:100%} th,td{text-align:left;padding:.3rem .6rem;border-bottom:1px solid #e2e8f0}
        pre{background:#f1f5f9;padding:.8rem;overflow:auto} .way{color:#475569}
        </style></head><body><h1>TITLE</h1>
        """;

    private final StringBuilder html = new StringBuilder();

    private ContractPage() {}

    /**
     * Returns the page.
     *
     * @param title the name of the service
     * @param contracts one for each type, as from {@link ContractFolder#latest()}
     */
    public static String html(String title, Collection<Contract> contracts) {
        var page = new ContractPage();
        page.html.append(HEAD.replace("TITLE", escaped(title)));
        page.html.append("<ul>");
        for (var each : contracts)
            page.html.append("<li><a href=\"#%1$s\">%1$s</a> %2$s</li>".formatted(escaped(each.type()), each.kind()));
        page.html.append("</ul>\n");
        contracts.forEach(page::add);
        return page.html.append("</body></html>\n").toString();
    }

    private void add(Contract contract) {
        var described = contract.described();
        line("<h2 id=\"%1$s\">%1$s <small>%2$s, %3$s</small></h2>"
                .formatted(escaped(contract.type()), contract.kind(), contract.version()));
        var way = contract.exchange().isEmpty()
                ? "goes to the queue "
                        + (contract.kind().equals("reply") ? "that its command names" : escaped(contract.routingKey()))
                : "exchange <code>%s</code>, routing key <code>%s</code>"
                        .formatted(escaped(String.join(", ", contract.exchanges())), escaped(contract.routingKey()));
        var subject = contract.subject().isEmpty()
                ? ""
                : "; in order for each <code>%s</code>".formatted(escaped(contract.subject()));
        line("<p class=\"way\">" + way + subject + "</p>");
        if (described.root() instanceof Reference root) members(root.definition(), described);
        for (var name : described.definitions().keySet())
            if (!(described.root() instanceof Reference root
                    && root.definition().equals(name))) {
                line("<h3>" + escaped(name) + "</h3>");
                members(name, described);
            }
        line("<details><summary>Example</summary><pre>" + escaped(JSON.writeValueAsString(Example.full(described)))
                + "</pre></details>");
    }

    private void members(String definition, Described described) {
        line("<table><tr><th>Member</th><th>Value</th><th></th></tr>");
        described
                .structure(new Reference(definition))
                .members()
                .forEach((name, member) -> line("<tr><td><code>%s</code></td><td>%s</td><td>%s</td></tr>"
                        .formatted(
                                escaped(name),
                                text(member.part().shape()),
                                member.part().nullable() ? "may be null or missing" : "")));
        line("</table>");
    }

    private static String text(Part part) {
        return text(part.shape()) + (part.nullable() ? " or null" : "");
    }

    private static String text(Shape shape) {
        return switch (shape) {
            case Text(var format) -> format.isEmpty() ? "text" : "text, " + format;
            case Whole whole -> "whole number, " + whole.name().toLowerCase(Locale.ROOT);
            case Fraction fraction -> "number";
            case Truth truth -> "true or false";
            case Choice(var constants, var open) ->
                escaped(String.join(", ", new TreeSet<>(constants))) + (open ? ", and others" : "");
            case Sequence(var element, var distinct) -> "list of " + text(element);
            case Table(var key, var value) -> "map from " + text(key) + " to " + text(value);
            case Reference(var definition) -> escaped(definition);
            case Variants variants ->
                "one of %s, by <code>%s</code>".formatted(names(variants), escaped(variants.discriminator()));
            case Opaque(var type) -> escaped(type) + ", by custom code";
        };
    }

    private static String names(Variants variants) {
        return escaped(String.join(", ", List.copyOf(variants.byName().keySet())));
    }

    private void line(String text) {
        html.append(text).append('\n');
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
