package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a node of a Windows cluster, or a VM on this host, serves that cluster's file share witness. Its
 * queries are costly and their answers rarely change, so they are kept. Blocks; thread-safe.
 */
final class WitnessServer {
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** Only this type of resource is asked for its private properties, because a cloud witness has its token there. */
    private static final String SHARES =
            "SELECT Name,PrivateProperties FROM MSCluster_Resource WHERE Type = 'File Share Witness'";

    private final HostCalls calls;
    private final Supplier<List<SystemFacts>> guests;
    private @Nullable Share share;
    private @Nullable Search search;

    /**
     * The share of a witness.
     *
     * @param path absent for a witness of another type; empty if Windows does not say
     */
    private record Share(String witness, Optional<String> path, Deadline kept) {}

    /** What has been found among the guests that had these GUIDs. */
    private record Search(Set<String> among, Optional<ObservedPart> found) {}

    WitnessServer(HostCalls calls, Supplier<List<SystemFacts>> guests) {
        this.calls = calls;
        this.guests = guests;
    }

    /** Returns the remark about a witness; empty if it is no file share, or if its server is elsewhere. Does not throw. */
    synchronized Optional<ObservedPart> find(String witness, List<String> nodes) {
        Optional<ObservedPart> unknown = Optional.of(ObservedPart.of(PartState.WITNESS_SERVER_UNKNOWN, witness));
        try {
            Optional<String> path = pathOf(witness);
            if (path.isEmpty()) {
                return Optional.empty();
            }
            String server = path.get().replaceFirst("^\\\\+", "").split("\\\\", 2)[0];
            return server.isEmpty()
                    ? unknown
                    : nodes.stream()
                            .filter(node -> isSame(node, server))
                            .findFirst()
                            .map(node -> ObservedPart.of(PartState.WITNESS_ON_NODE, path.get(), node))
                            .or(() -> amongGuests(server));
        } catch (HypervisorException | CimException e) {
            return unknown;
        }
    }

    private Optional<String> pathOf(String witness) {
        if (share == null || !share.witness().equals(witness) || share.kept().isOver()) {
            Optional<String> path = new ClusterCalls(calls)
                    .list(SHARES).stream()
                            .filter(row -> ClusterCalls.name(row).equals(witness))
                            .findFirst()
                            .map(row -> row.embedded("PrivateProperties").stream()
                                    .flatMap(own -> own.text("SharePath").stream())
                                    .findFirst()
                                    .orElse(""));
            share = new Share(witness, path, calls.timer().in(KEPT));
            search = null;
        }
        return share.path();
    }

    /** Asks the guests for their names again when one has arrived or left. */
    private Optional<ObservedPart> amongGuests(String server) {
        Map<String, SystemFacts> running = guests.get().stream()
                .filter(vm -> vm.hasMemory() && vm.replicationRole() != ReplicationRole.TEST)
                .collect(Collectors.toMap(SystemFacts::guid, vm -> vm, (one, other) -> one));
        if (running.isEmpty()) {
            return Optional.empty();
        }
        if (search == null || !search.among().equals(running.keySet())) {
            search = new Search(
                    Set.copyOf(running.keySet()),
                    GuestIdentity.byVm(calls).entrySet().stream()
                            .filter(guest -> isSame(guest.getValue().name(), server)
                                    || guest.getValue().addresses().contains(server))
                            .flatMap(guest -> Stream.ofNullable(running.get(guest.getKey())))
                            .findFirst()
                            .map(vm ->
                                    ObservedPart.of(PartState.WITNESS_ON_VM, vm.name(), HostOffers.computer(calls))));
        }
        return search.found();
    }

    /** Compares two names, of which either may lack its domain. */
    private static boolean isSame(String name, String server) {
        return name.equalsIgnoreCase(server)
                || name.equalsIgnoreCase(server.split("\\.", 2)[0])
                || server.equalsIgnoreCase(name.split("\\.", 2)[0]);
    }
}
