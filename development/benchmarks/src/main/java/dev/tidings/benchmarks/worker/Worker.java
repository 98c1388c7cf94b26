package dev.tidings.benchmarks.worker;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.Vitals;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs one contender in its own process. Commands arrive as lines on standard input:
 *
 * <ul>
 *   <li>{@code publish <seconds> <per second>}, also while it consumes
 *   <li>{@code consume}, then any number of {@code so far}, {@code vitals},
 *   {@code heap} and {@code reach <messages>}, and finally {@code until <messages>}
 * </ul>
 *
 * The answer to each command except {@code consume} is a line of JSON.
 */
final class Worker {

    private Worker() {}

    public static void main(String[] arguments) throws Exception {
        var answers = System.out;
        System.setOut(System.err); // other output must not be mistaken for an answer
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (var contender = Library.valueOf(arguments[0]).at(Place.of(arguments))) {
            answer(answers, new Settings(contender.publishing(), contender.consuming()));
            new Dialogue(contender, answers).read(input);
        }
        System.exit(0);
    }

    private static void answer(PrintStream answers, Object value) {
        answers.println(JsonMapper.shared().writeValueAsString(value));
        answers.flush();
    }

    record Settings(String publishing, String consuming) {}

    private record Dialogue(Contender contender, PrintStream answers) {

        void read(BufferedReader input) throws Exception {
            for (var line = input.readLine(); line != null; line = input.readLine()) {
                var words = line.split(" ", -1);
                switch (words[0]) {
                    case "publish" -> publish(pace(words));
                    case "consume" -> consume(input);
                    default -> throw new IllegalArgumentException(line);
                }
            }
        }

        private void publish(Pace pace) throws Exception {
            var tally = new Tally();
            contender.publish(pace, tally);
            answer(answers, tally.soFar());
        }

        private static Pace pace(String[] words) {
            return new Pace(Double.parseDouble(words[1]), Integer.parseInt(words[2]));
        }

        private void consume(BufferedReader input) throws Exception {
            var tally = new Tally();
            var consuming = contender.consume(tally);
            var command = input.readLine();
            for (; command != null && !command.startsWith("until "); command = input.readLine())
                meanwhile(command, tally);
            if (command != null) awaitMessages(tally, messagesOf(command));
            consuming.end();
            answer(answers, tally.soFar());
        }

        private void meanwhile(String command, Tally tally) throws Exception {
            if (command.startsWith("publish ")) {
                publish(pace(command.split(" ", -1)));
                return;
            }
            if (command.equals("vitals")) {
                answer(answers, Vitals.now());
                return;
            }
            if (command.equals("heap")) {
                System.gc();
                answer(answers, Vitals.now().heapBytes());
                return;
            }
            if (command.startsWith("reach ")) awaitMessages(tally, messagesOf(command));
            answer(answers, tally.soFar());
        }

        private static long messagesOf(String command) {
            return Long.parseLong(command.split(" ", -1)[1]);
        }

        /** Waits while messages keep arriving. */
        private static void awaitMessages(Tally tally, long wanted) throws InterruptedException {
            long seen = -1;
            long deadline = 0;
            for (long now = tally.messages(); now < wanted; now = tally.messages()) {
                if (now != seen) deadline = System.nanoTime() + Load.PATIENCE.toNanos();
                else if (System.nanoTime() > deadline) return;
                seen = now;
                Thread.sleep(1);
            }
        }
    }
}
