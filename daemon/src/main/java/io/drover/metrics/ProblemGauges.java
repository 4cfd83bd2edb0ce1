package io.drover.metrics;

import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gauges for the problems that {@code drover status} lists. */
final class ProblemGauges {
    /** A dead rack must not become thousands of series. */
    private static final int SUBJECTS_MAX = 20;

    private ProblemGauges() {}

    /** Registers the gauges, which read the current scrape's snapshot. */
    static void register(PrometheusRegistry registry, Supplier<GetStatusResponse> picture) {
        // Only a coordinator has these figures, so it can never count its own absence.
        Set<FaultKind> kinds = EnumSet.complementOf(EnumSet.of(
                FaultKind.NO_COORDINATOR, FaultKind.FAILOVER, FaultKind.VM_RESTARTED, FaultKind.OLD_COPY_SAVED));
        GaugeWithCallback.builder()
                .name("drover_problems")
                .help("Problems that the status lists: "
                        + kinds.stream().map(FaultKind::label).collect(Collectors.joining(", ")) + ".")
                .labelNames("kind")
                .callback(callback -> {
                    Map<FaultKind, List<String>> subjects = subjects(picture.get());
                    kinds.forEach(kind ->
                            callback.call(subjects.getOrDefault(kind, List.of()).size(), kind.label()));
                })
                .register(registry);
        GaugeWithCallback.builder()
                .name("drover_problem")
                .help("1 for each node, VM, rule or record with a problem; at most " + SUBJECTS_MAX + " of a kind.")
                .labelNames("kind", "subject")
                .callback(callback -> subjects(picture.get())
                        .forEach((kind, subjects) -> subjects.stream()
                                .distinct()
                                .limit(SUBJECTS_MAX)
                                .forEach(subject -> callback.call(1, kind.label(), subject))))
                .register(registry);
    }

    private static Map<FaultKind, List<String>> subjects(GetStatusResponse status) {
        return FaultMessages.problems(status)
                .collect(Collectors.groupingBy(Fault::kind, Collectors.mapping(Fault::subject, Collectors.toList())));
    }
}
