package dev.tidings.e2e.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Cases that mostly wait for the rounds of healing, so they run side by side. Each has a company of its own. */
final class Cases {

    private static final int AT_ONCE = 9;

    private final Map<String, Case> cases = new LinkedHashMap<>();

    interface Case {
        void run(Company company) throws Exception;
    }

    Cases add(String sentence, Case test) {
        if (Pattern.compile(System.getProperty("tidings.cases", ""))
                .matcher(sentence)
                .find()) cases.put(sentence, test);
        return this;
    }

    Stream<DynamicTest> run() {
        var tests = new ArrayList<DynamicTest>();
        var threads = Executors.newFixedThreadPool(AT_ONCE);
        cases.forEach((sentence, test) -> {
            var result = threads.submit(() -> {
                try (var company = new Company()) {
                    try {
                        test.run(company);
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError(e + "\n" + company.state(), e);
                    }
                }
                return sentence;
            });
            tests.add(DynamicTest.dynamicTest(sentence, () -> {
                try {
                    result.get();
                } catch (ExecutionException e) {
                    throw new AssertionError(sentence + ": " + e.getCause(), e.getCause());
                }
            }));
        });
        threads.shutdown();
        return tests.stream();
    }
}
