package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decision whether the commits of a short time have queued up. */
class PressureTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        # load,                            a second, median µs, quickest µs, instances, begins, goes on
        saturated on one machine,              1400,      1900,         250,         1,   true,    true
        saturated across a network,             950,      3400,        1400,         1,   true,    true
        one of four saturated instances,        250,      3000,         300,         4,   true,    true
        nearly saturated,                       600,      3000,        1400,         1,  false,    true
        half busy across a network,             440,      2300,        1400,         1,  false,   false
        a JVM that still compiles,              150,      3700,        1600,         2,  false,   false
        few but very slow commits,               50,    100000,         500,         1,  false,   false
        a large database with quick commits,   9000,       900,         300,         1,  false,   false
        a slow disk that groups commits,       1000,      7500,        5000,         1,  false,   false
        one of many quiet instances,             40,      4000,         500,        50,  false,   false
        """)
    void the_relay_takes_over_only_if_many_commits_wait(
            String load, int perSecond, long median, long quickest, int instances, boolean begins, boolean goesOn) {
        var window = new Pressure.Window(perSecond, 1_000 * median, 1_000 * quickest, instances);

        assertThat(window.isBusy(false)).isEqualTo(begins);
        assertThat(window.isBusy(true)).isEqualTo(goesOn);
    }
}
