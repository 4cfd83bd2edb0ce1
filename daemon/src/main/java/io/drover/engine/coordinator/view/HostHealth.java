package io.drover.engine.coordinator.view;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFault;
import io.drover.model.node.ProbeStatus;
import io.drover.model.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A host's health as the cluster acts on it: its probes, its hardware faults and the coordinator's suspicions, within
 * the limits of {@link HealthFindings}.
 */
public final class HostHealth {
    private static final Comparator<ProbeStatus> WORST_FIRST =
            Comparator.comparing(ProbeStatus::level).reversed().thenComparing(ProbeStatus::name);

    private HostHealth() {}

    public static HealthLevel of(NodeView node, ClusterView view) {
        return worst(node, view).map(ProbeStatus::level).orElse(HealthLevel.HEALTHY);
    }

    /** Returns whether the host takes no VMs, and is to be emptied. */
    public static boolean isCritical(NodeView node, ClusterView view) {
        return of(node, view).compareTo(HealthLevel.CRITICAL) >= 0;
    }

    /** Returns the worst signal, or empty if the host is healthy. Ties go to the first by name. */
    public static Optional<ProbeStatus> worst(NodeView node, ClusterView view) {
        return worst(node, view.findings().health());
    }

    /** Like {@link #worst(NodeView, ClusterView)}, for findings that no view has yet. */
    public static Optional<ProbeStatus> worst(NodeView node, HealthFindings findings) {
        List<ProbeStatus> signals = signals(node, findings);
        return signals.isEmpty()
                ? Optional.empty()
                : signals.stream()
                        .map(signal -> isSpared(node, signal, findings) ? signal.atMostWarning() : signal)
                        .min(WORST_FIRST);
    }

    private static boolean isSpared(NodeView node, ProbeStatus signal, HealthFindings findings) {
        return findings.common().contains(signal.name())
                || findings.beyondBudget().contains(node.id());
    }

    /** Returns all that is wrong with a host, before any limit applies. */
    public static List<ProbeStatus> signals(NodeView node, HealthFindings findings) {
        List<HostFault> faults = node.record().faults();
        List<ProbeStatus> signals = new ArrayList<>();
        for (ProbeStatus probe :
                node.report().map(said -> said.health().probes()).orElse(List.of())) {
            if (probe.level() != HealthLevel.HEALTHY && faults.stream().noneMatch(fault -> fault.isShownBy(probe))) {
                signals.add(probe);
            }
        }
        node.record().openFaults().forEach(fault -> signals.add(fault.found()));
        Optional.ofNullable(findings.suspicions().get(node.id())).ifPresent(signals::add);
        return signals;
    }

    /** Describes a signal, such as "health check disk is critical: ...". */
    public static String text(ProbeStatus signal) {
        String verdict = signal.level() == HealthLevel.WARNING ? "reports a warning" : "is " + Words.of(signal.level());
        return "health check " + signal.name() + " " + verdict + ": " + signal.evidence();
    }

    /** Returns why a host that has a critical signal is only avoided. */
    public static Optional<String> whySpared(NodeView node, ClusterView view) {
        HealthFindings findings = view.findings().health();
        if (findings.beyondBudget().contains(node.id())) {
            return Optional.of("the host is avoided but not evacuated, because health.budget is "
                    + view.settings().health().budget());
        }
        boolean isCommon = !findings.common().isEmpty()
                && !isCritical(node, view)
                && signals(node, findings).stream()
                        .anyMatch(signal -> findings.common().contains(signal.name()));
        return isCommon
                ? Optional.of("no VM is moved, because the same health check fails on most hosts")
                : Optional.empty();
    }
}
