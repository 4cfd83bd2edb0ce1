package io.drover.health;

import io.drover.config.ProbeConfig;
import io.drover.engine.agent.ProbeVerdict;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks one aspect of the host through its hypervisor. A failed query is at most a warning: another probe checks
 * whether the hypervisor responds, and no VM should move just because this one got no answer.
 */
record HostCheck(HostAnswer host, ProbeConfig.Check.Host side) implements Check {
    @Override
    public HealthLevel unanswered() {
        return HealthLevel.WARNING;
    }

    @Override
    public Observation run() {
        List<HostFinding> findings;
        try {
            findings = host.inspect(side.aspect()).stream()
                    .sorted(Comparator.comparing(HostFinding::level).reversed())
                    .toList();
        } catch (RuntimeException e) {
            return noAnswer("the host cannot be queried: " + Evidence.of(e));
        }
        HealthLevel worst = findings.stream().map(HostFinding::level).reduce(HealthLevel.HEALTHY, HealthLevel::worse);
        boolean isFault = side.aspect().isOfHardware() && worst.compareTo(HealthLevel.CRITICAL) >= 0;
        // A fault is known by its evidence, which passing warnings must not change.
        List<HostFinding> shown = findings.stream()
                .filter(finding -> !isFault || finding.level() == worst)
                .toList();
        return new Observation(
                worst,
                shown.isEmpty() ? allIsWell(side.aspect()) : Evidence.of(text(shown)),
                findings.stream().anyMatch(HostFinding::isUnanswered)
                        ? ProbeVerdict.Answered.SOME
                        : ProbeVerdict.Answered.ALL);
    }

    /** The worst finding comes first, because long evidence is truncated at the end. */
    private static String text(List<HostFinding> findings) {
        String all = findings.stream().map(HostFinding::text).collect(Collectors.joining("; "));
        return findings.size() == 1 ? all : findings.size() + " findings: " + all;
    }

    private static String allIsWell(HostAspect aspect) {
        return switch (aspect) {
            case SETTINGS -> "the host is set up as configured";
            case SWITCHES -> "the host's virtual switches work";
            case GUESTS -> "the cluster's VMs reach their storage";
            case HARDWARE -> "the system has recorded no hardware fault";
            case DISKS -> "the system has recorded no fault of a disk";
            case PRESSURE -> "the host is not under memory pressure";
            case REDFISH -> "the BMC reports all components as healthy";
        };
    }
}
