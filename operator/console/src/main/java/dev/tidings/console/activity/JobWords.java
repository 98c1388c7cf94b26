package dev.tidings.console.activity;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.Verb;
import java.util.UUID;

/** The words and colours of a job on the pages. */
public final class JobWords {

    private JobWords() {}

    public static String address(Job job) {
        return address(job.service(), job.id());
    }

    public static String address(String service, UUID job) {
        return "activity/" + service + "/" + job;
    }

    /** Returns the list of the dead letters that are left, or have failed again. */
    public static String letters(Job job) {
        return Links.to(
                "failed",
                "service",
                job.service(),
                "queue",
                job.queues().size() == 1 ? job.queues().getFirst() : null);
    }

    public static String verb(Verb verb) {
        return verb == Verb.REPLAY ? "Replay" : "Discard";
    }

    public static String changed(Job job) {
        return job.verb() == Verb.REPLAY ? "Replayed" : "Discarded";
    }

    public static String letterCount(Job job) {
        return Formats.plural(job.progress().total(), "dead letter");
    }

    public static String title(Job job) {
        return switch (job.state()) {
            case COUNTING -> verb(job.verb()) + " dead letters";
            case COUNTED ->
                job.progress().total() == 0
                        ? "Nothing to " + job.verb().word()
                        : verb(job.verb()) + " " + letterCount(job) + "?";
            case RUNNING, STOPPED, DONE, CANCELLED -> verb(job.verb()) + " of " + letterCount(job);
        };
    }

    public static String state(Job job) {
        if (job.state() != Job.State.RUNNING) return job.state().word();
        if (job.hold() != null) return "waiting";
        return job.progress().onTrial() ? "trying a few" : "running";
    }

    public static Tone tone(Job job) {
        return switch (job.state()) {
            case COUNTING, COUNTED, RUNNING -> job.hold() == null ? Tone.INFO : Tone.WARNING;
            case STOPPED -> Tone.ERROR;
            case DONE -> job.progress().failedAgain() > 0 ? Tone.WARNING : Tone.OK;
            case CANCELLED -> Tone.NEUTRAL;
        };
    }

    /** Returns one sentence on what the job does now, or on how it has ended. */
    public static String summary(Job job) {
        var progress = job.progress();
        var left = progress.timeLeft();
        var untouched = "It has left " + Formats.plural(progress.remaining(), "dead letter") + " untouched.";
        return switch (job.state()) {
            case COUNTING, COUNTED -> "Nothing has changed yet.";
            case RUNNING -> {
                if (progress.remaining() == 0) yield "All are replayed. The job waits for the last outcomes.";
                if (progress.onTrial()) yield "The job tries a few messages first, and waits for their outcome.";
                yield left == null || job.hold() != null
                        ? "You can leave this page: the job goes on."
                        : "About " + Formats.age(left) + " left. You can leave this page: the job goes on.";
            }
            case STOPPED -> "The job has stopped. " + untouched;
            case CANCELLED -> "The job was cancelled. " + untouched;
            case DONE ->
                progress.failedAgain() == 0
                        ? "The job is done."
                        : "The job is done, but " + Formats.plural(progress.failedAgain(), "message")
                                + " failed again.";
        };
    }

    public static String rate(Job job) {
        double rate = job.progress().perSecond();
        return (rate > 0 && rate < 1 ? "<1" : Formats.number(Math.round(rate))) + "/s";
    }
}
