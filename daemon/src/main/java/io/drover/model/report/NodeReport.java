package io.drover.model.report;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.RenewalSeen;
import io.drover.model.windows.WindowsMembership;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An agent's report on its node. Never stored.
 *
 * @param incarnation the incarnation it joined with
 * @param sequence incremented with each report of an incarnation
 * @param guests every clustered guest that the hypervisor knows
 * @param mayStart VMs not running here that the agent may start at any moment, given the records it has read
 * @param strays clustered VMs that somebody else has brought here, each with the generation of the record that
 *     does not name this node
 * @param version the agent's version
 * @param grpcAddress host:port of its gRPC services
 * @param httpAddress host:port of its HTTP pages
 * @param loginServers the host names of the domain controllers, one of which it needs to log in to its hypervisor
 * @param windows present if its host is in a Windows failover cluster, or may be
 * @param ensembleSize the members of the cluster's own ZooKeeper ensemble, if its server is one; 0 otherwise
 * @param observer what it knows of other hosts, and how its own is probed
 * @param updates empty for agents up to release 0.7.0
 */
@RecordBuilder
public record NodeReport(
        NodeId node,
        long incarnation,
        long sequence,
        List<GuestReport> guests,
        List<VmId> mayStart,
        SortedMap<VmId, Long> strays,
        ResourceReport resources,
        LeaseReport lease,
        HealthReport health,
        AbilityReport abilities,
        String version,
        String grpcAddress,
        String httpAddress,
        List<String> loginServers,
        Optional<WindowsMembership> windows,
        int ensembleSize,
        Optional<ObserverReport> observer,
        Optional<UpdateFacts> updates) {

    public NodeReport {
        guests = List.copyOf(guests);
        mayStart = List.copyOf(mayStart);
        strays = strays.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(strays));
        loginServers = List.copyOf(loginServers);
    }

    /** Returns a copy with the given renewals. */
    public NodeReport with(List<RenewalSeen> seen) {
        return NodeReportBuilder.builder(this).lease(lease.withRenewals(seen)).build();
    }

    /** Returns the names of the guests that pass a test, in the order of the report. */
    public List<VmId> guestsThat(Predicate<GuestReport> test) {
        List<VmId> names = new ArrayList<>();
        for (GuestReport guest : guests) {
            if (test.test(guest)) {
                names.add(guest.vm());
            }
        }
        return names;
    }

    /** Returns the most virtual processors that one VM may have here. Only Hyper-V limits them, to its logical processors. */
    public int cpusPerVm() {
        return abilities.hasRegistrations() && resources.cpus() > 0 ? resources.cpus() : Integer.MAX_VALUE;
    }
}
