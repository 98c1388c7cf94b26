package dev.tidings.console.events;

import dev.tidings.console.web.Tone;
import dev.tidings.operations.event.ProjectionReport.Projection;

/** The one word that describes a projection. The most urgent comes first. */
public enum Condition {
    PARKED("has parked streams", Tone.ERROR),
    STOPPED("stopped or hanging", Tone.WARNING),
    BEHIND("behind", Tone.WARNING),
    SWITCHING("halted for a switch", Tone.INFO),
    CATCHING_UP("catching up", Tone.INFO),
    CURRENT("up to date", Tone.OK);

    private final String word;
    private final Tone tone;

    Condition(String word, Tone tone) {
        this.word = word;
        this.tone = tone;
    }

    public static Condition of(Projection projection) {
        if (projection.parked() > 0) return PARKED;
        if (projection.isStopped()) return STOPPED;
        if (projection.isHalted()) return SWITCHING;
        if (!projection.isBehind()) return CURRENT;
        return projection.status().isLive() ? BEHIND : CATCHING_UP;
    }

    public String word() {
        return word;
    }

    public Tone tone() {
        return tone;
    }
}
