package dev.tidings.operations.services;

import dev.tidings.operations.Service;
import java.util.List;

/**
 * The answers of several services, by database and schema, and the reasons of those that gave none.
 *
 * @param unreadable names each schema with tables of Tidings that the role may not use. A role may lack that on purpose
 */
public record Answers<T>(List<Answer<T>> answers, List<Outage> outages, List<String> unreadable) {

    public Answers(List<Answer<T>> answers, List<Outage> outages) {
        this(answers, outages, List.of());
    }

    public Answers {
        answers = List.copyOf(answers);
        outages = List.copyOf(outages);
        unreadable = List.copyOf(unreadable);
    }

    public record Answer<T>(Service service, T value) {}

    public List<T> values() {
        return answers.stream().map(Answer::value).toList();
    }
}
