package dev.tidings.operations.services;

import dev.tidings.operations.Service;
import java.util.List;

/** The answers of several services, by database and schema, and the reasons of those that gave none. */
public record Answers<T>(List<Answer<T>> answers, List<Outage> outages) {

    public Answers {
        answers = List.copyOf(answers);
        outages = List.copyOf(outages);
    }

    public record Answer<T>(Service service, T value) {}

    public List<T> values() {
        return answers.stream().map(Answer::value).toList();
    }
}
