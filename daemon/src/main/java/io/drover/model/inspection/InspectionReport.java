package io.drover.model.inspection;

import io.drover.model.text.NameOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What one run of {@code drover inspect} has found. */
public record InspectionReport(Instant at, List<EstateReport> estates, Acceptances acceptances) {
    /** Returns the verdict on all estates. One that is lost among others that answer makes it Degraded or Incomplete. */
    public EstateVerdict verdict() {
        if (estates.stream().allMatch(estate -> estate.verdict() == EstateVerdict.UNREACHABLE)) {
            return EstateVerdict.UNREACHABLE;
        } else if (!hasSilentCluster()) {
            return EstateVerdict.of(findings());
        }
        return estates.stream().anyMatch(estate -> estate.kind() == EstateReport.Kind.WINDOWS_CLUSTER)
                ? EstateVerdict.DEGRADED
                : EstateVerdict.NO_CLUSTER;
    }

    public boolean hasSilentCluster() {
        return estates.stream().anyMatch(estate -> estate.verdict() == EstateVerdict.NO_CLUSTER);
    }

    /** Returns the hosts by name, also those that were not read. */
    public List<JudgedHost> hosts() {
        return estates.stream()
                .flatMap(estate -> estate.hosts().stream())
                .sorted(Comparator.comparing(JudgedHost::name, NameOrder::compare))
                .toList();
    }

    /** Returns the findings in their {@link EstateFinding#ORDER}. */
    public List<EstateFinding> findings() {
        return estates.stream()
                .flatMap(estate -> estate.findings().stream())
                .sorted(EstateFinding.ORDER)
                .toList();
    }

    /** Returns the entries that accept no finding, because it is gone or they misspell it. */
    public List<Acceptances.Entry> unusedAcceptances() {
        Set<Acceptances.Entry> used = findings().stream()
                .flatMap(finding -> finding.acceptedBy().stream())
                .collect(Collectors.toSet());
        return acceptances.entries().stream()
                .distinct()
                .filter(entry -> !used.contains(entry))
                .toList();
    }
}
