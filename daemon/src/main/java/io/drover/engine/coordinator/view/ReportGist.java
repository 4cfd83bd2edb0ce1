package io.drover.engine.coordinator.view;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.report.PollReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Blanks what differs in every report of a host on which nothing happens: counters, ages and measurements. Whatever is
 * not named here counts as news, and so does any field that a report gains.
 */
final class ReportGist {
    /** Free memory and disk space count in steps of this many bytes. */
    private static final long STEP = 64L << 20;

    private ReportGist() {}

    static NodeReport of(NodeReport report) {
        return NodeReportBuilder.builder(report)
                .sequence(0)
                .resources(of(report.resources()))
                .lease(report.lease().withRenewals(List.of()))
                .health(of(report.health()))
                .abilities(of(report.abilities()))
                .build();
    }

    private static ResourceReport of(ResourceReport said) {
        return new ResourceReport(
                said.memoryTotal(), inSteps(said.memoryAvailable()), said.cpus(), 0, said.networks(), Map.of());
    }

    private static HealthReport of(HealthReport said) {
        List<ProbeStatus> probes = new ArrayList<>();
        for (ProbeStatus probe : said.probes()) {
            String evidence = probe.level() == HealthLevel.HEALTHY ? "" : probe.evidence();
            probes.add(new ProbeStatus(probe.name(), probe.level(), evidence, Instant.EPOCH, probe.finding()));
        }
        return said.with()
                .probes(probes)
                .clockAhead(Duration.ZERO)
                .poll(PollReport.CURRENT)
                .build();
    }

    private static AbilityReport of(AbilityReport said) {
        // No decision depends on the facts for estimates.
        HostAbilities host = said.host()
                .with()
                .failover(FailoverFacts.UNKNOWN)
                .replications(withoutTimes(said.host().replications()))
                .build();
        if (host.shares().isEmpty() && host.localFolder().isEmpty()) {
            return said.withHost(host);
        }
        Map<String, ShareReach> shares = new HashMap<>(host.shares());
        shares.replaceAll((share, reach) -> new ShareReach(reach.state(), Duration.ZERO));
        Optional<LocalFolder> folder =
                host.localFolder().map(local -> new LocalFolder(local.path(), inSteps(local.free()), local.volume()));
        return said.withHost(host.withShares(shares).withLocalFolder(folder));
    }

    private static Map<String, Replication> withoutTimes(Map<String, Replication> said) {
        if (said.isEmpty()) {
            return said;
        }
        Map<String, Replication> copies = new HashMap<>(said);
        copies.replaceAll((guid, copy) -> copy.with()
                .age(Optional.empty())
                .arrivedAt(Optional.empty())
                .dataAge(Optional.empty())
                .build());
        return copies;
    }

    private static long inSteps(long bytes) {
        return bytes - Math.floorMod(bytes, STEP);
    }
}
