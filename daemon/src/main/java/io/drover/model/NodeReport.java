package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An agent's report on its node. Never stored.
 *
 * @param incarnation the incarnation it joined with
 * @param sequence incremented with each report of an incarnation
 * @param guests every clustered guest that the hypervisor knows
 * @param memoryTotal in bytes
 * @param memoryAvailable bytes available to VMs, excluding the reserve and memory already promised
 * @param cpus logical processors
 * @param cpuLoad 0 to 1
 * @param probes all probe results
 * @param networks names of the virtual switches
 * @param version the agent's version
 * @param grpcAddress host:port of its gRPC services
 * @param httpAddress host:port of its HTTP pages
 * @param votersVersion the version of the voter set it knows; 0 if none
 * @param renewals the last renewal it has seen from each node as a voter
 * @param isLeaving whether its host is shutting down
 * @param closedFor why it should get no VMs now; each text follows the node's name, like "has no guard", and contains
 *     no numbers that change between reports
 * @param terms the lease terms it uses; empty if the agent is too old to report them
 * @param mayStart VMs not running here that the agent may start at any moment, given the records it has read
 * @param clockAhead how far its clock is ahead of most voters'; negative if behind, zero if correct or unknown
 * @param highestEpoch the highest epoch it has ever seen in the records; 0 if not reported
 * @param remembersOtherRecords whether the records it first used were lost and the current ones are different
 * @param queuesStarts whether it limits concurrent starts to {@code failover.startsPerNode}; older agents start all
 *     assigned VMs at once
 * @param featureLevel the highest {@link FeatureLevel} that the agent knows
 * @param voters the voters it asks for its lease; {@link VoterSet#NONE} if it knows none or does not report them
 * @param leaseVotersVersion it relies on no lease from a voter set older than this; 0 if it cannot say
 * @param keepsSavedGuests whether saved guests cannot leave its host, so that a quick migration restarts them
 * @param transport the hypervisor and transport of its migrations; empty if it is too old to say
 * @param brokenPaths the ways on which its renewals get no answer
 * @param loginServers the host names of the domain controllers, one of which it needs to log in to its hypervisor
 * @param strays clustered VMs that somebody else has brought here, each with the generation of the record that
 *     does not name this node
 * @param windows present if its host is in a Windows failover cluster, or may be
 * @param ensembleSize the members of the cluster's own ZooKeeper ensemble, if its server is one; 0 otherwise
 * @param guestLoads the processors that each guest has kept busy for about a minute; idle guests are left out
 * @param deviceFaults what is wrong with the fencing devices of other nodes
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
        int featureLevel,
        VoterSet voters,
        long leaseVotersVersion,
        boolean keepsSavedGuests,
        String transport,
        List<VoterPath> brokenPaths,
        List<String> loginServers,
        HostAbilities abilities,
        SortedMap<VmId, Long> strays,
        Optional<WindowsMembership> windows,
        int ensembleSize,
        Map<VmId, Double> guestLoads,
        Map<NodeId, String> deviceFaults) {

    public NodeReport {
        guests = List.copyOf(guests);
        probes = List.copyOf(probes);
        networks = List.copyOf(networks);
        renewals = List.copyOf(renewals);
        closedFor = List.copyOf(closedFor);
        mayStart = List.copyOf(mayStart);
        brokenPaths = List.copyOf(brokenPaths);
        loginServers = List.copyOf(loginServers);
        strays = Collections.unmodifiableSortedMap(new TreeMap<>(strays));
        guestLoads = Collections.unmodifiableMap(new TreeMap<>(guestLoads));
        deviceFaults = Map.copyOf(deviceFaults);
    }

    /** Returns a copy with the given renewals. */
    public NodeReport with(List<RenewalSeen> seen) {
        return NodeReportBuilder.builder(this).renewals(seen).build();
    }

    /** Returns the worst probe result. */
    public HealthLevel health() {
        HealthLevel worst = HealthLevel.HEALTHY;
        for (ProbeStatus probe : probes) {
            worst = worst.worse(probe.level());
        }
        return worst;
    }

    /** Returns the share of the host's processors that its guests have kept busy, from 0 to about 1. */
    public double guestLoad() {
        double busy = 0;
        for (double load : guestLoads.values()) {
            busy += load;
        }
        return busy / Math.max(1, cpus);
    }

    /** Whether the node runs QEMU guests, whose machines are on record. */
    public boolean runsQemu() {
        return transport.startsWith("qemu/");
    }

    /** Returns whether its host registers VMs whose files are on shares, as Hyper-V does. */
    public boolean hasRegistrations() {
        return !abilities.computer().isEmpty() && !keepsSavedGuests;
    }
}
