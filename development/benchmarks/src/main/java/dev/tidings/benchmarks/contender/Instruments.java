package dev.tidings.benchmarks.contender;

import dev.tidings.Correlation;
import dev.tidings.Tidings;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.opentelemetry.TidingsTracing;
import dev.tidings.spi.monitoring.MessageTracing;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import org.jspecify.annotations.Nullable;

/** Metrics and traces for all applications in this process; default {@link #NONE}. */
public enum Instruments {
    NONE {
        @Override
        Tidings.Builder addTo(Tidings.Builder application) {
            return application;
        }
    },

    /** Each message carries a trace context, but nothing is recorded: the minimal cost of tracing. */
    TRACE_CONTEXT {
        @Override
        Tidings.Builder addTo(Tidings.Builder application) {
            return application.tracing(new MessageTracing() {
                @Override
                public Correlation created(String type, String id, @Nullable Correlation correlation) {
                    return new Correlation(id, null, "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-00", null);
                }
            });
        }
    },

    /** Metrics, and traces for one message in ten. */
    ALL {
        @Override
        Tidings.Builder addTo(Tidings.Builder application) {
            var traces = OpenTelemetrySdk.builder()
                    .setTracerProvider(SdkTracerProvider.builder()
                            .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(SAMPLED)))
                            .build())
                    .build();
            return application
                    .listener(Vitals.LISTENER)
                    .listener(TidingsMetrics.of(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)))
                    .tracing(TidingsTracing.of(traces));
        }
    };

    private static final double SAMPLED = 0.1;

    private static volatile Instruments chosen = NONE;

    abstract Tidings.Builder addTo(Tidings.Builder application);

    /** Adds these instruments to all applications that are built from now on. */
    public void choose() {
        chosen = this;
    }

    public static Tidings.Builder on(Tidings.Builder application) {
        return chosen.addTo(application);
    }
}
