package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What an agent says of its node. Never stored.
 *
 * @param node its name
 * @param incarnation the incarnation that it joined with
 * @param sequence grows by one with each report of one incarnation
 * @param guests every guest that the hypervisor knows and the cluster owns
 * @param memoryTotal bytes
 * @param memoryAvailable bytes that VMs may take now, the reserve and promises taken off
 * @param cpus logical processors
 * @param cpuLoad 0 to 1
 * @param probes every probe's verdict
 * @param networks names of the virtual switches
 * @param version version of the agent
 * @param grpcAddress host:port of its gRPC services
 * @param httpAddress host:port of its HTTP pages
 * @param lease how it stands to its lease
 * @param votersVersion version of the set of voters that it knows; 0 if it knows none
 * @param renewals the last renewal of each node that it has seen as a voter
 * @param isLeaving its host shuts down
 * @param closedFor why it should be given no VMs now; each text goes after its name, as "has no guard", and has no figures
 *     that change from one report to the next
 * @param terms by which its lease goes; empty: its agent is too old to say
 * @param mayStart VMs that do not execute here and that the agent may start at any moment, by the records that it has read
 * @param clockAhead by how much its clock is ahead of the time of most voters; negative: behind it; zero: it is right, or
 *     that is not known
 * @param highestEpoch the highest that the records have ever had, as far as it has seen; 0 if it does not say
 * @param remembersOtherRecords the present records are not the ones that it went by first: those were lost
 * @param queuesStarts whatever it is given, it starts no more VMs at a time than {@code failover.startsPerNode} says; older
 *     agents start all of them at once
 * @param readsStepPages as a coordinator it would read {@link StepPage}s; older agents do not
 */
@RecordBuilder
public record NodeReport(
        NodeId node,
        long incarnation,
        long sequence,
        List<GuestReport> guests,
        long memoryTotal,
        long memoryAvailable,
        int cpus,
        double cpuLoad,
        List<ProbeStatus> probes,
        List<String> networks,
        String version,
        String grpcAddress,
        String httpAddress,
        LeaseState lease,
        long votersVersion,
        List<RenewalSeen> renewals,
        boolean isLeaving,
        List<String> closedFor,
        Optional<LeaseTerms> terms,
        List<VmId> mayStart,
        Duration clockAhead,
        long highestEpoch,
        boolean remembersOtherRecords,
        boolean queuesStarts,
        boolean readsStepPages) {

    /** Copies the lists. */
    public NodeReport {
        guests = List.copyOf(guests);
        probes = List.copyOf(probes);
        networks = List.copyOf(networks);
        renewals = List.copyOf(renewals);
        closedFor = List.copyOf(closedFor);
        mayStart = List.copyOf(mayStart);
    }

    /** The same with other renewals. */
    public NodeReport with(List<RenewalSeen> seen) {
        return NodeReportBuilder.builder(this).renewals(seen).build();
    }

    /** The worst of its probes. */
    public HealthLevel health() {
        HealthLevel worst = HealthLevel.HEALTHY;
        for (ProbeStatus probe : probes) {
            worst = worst.worse(probe.level());
        }
        return worst;
    }
}
