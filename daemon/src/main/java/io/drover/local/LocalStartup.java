package io.drover.local;

import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmSpec;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Takes a local cluster from started processes to running guests. What fails on the way is tried again until the time
 * is up, because on a busy machine a node may drop out for a moment at any step.
 */
final class LocalStartup {
    private static final Set<LeaseState> WITHOUT_LEASE =
            Set.of(LeaseState.LEASE_STATE_NONE, LeaseState.LEASE_STATE_ENDING, LeaseState.LEASE_STATE_GIVEN_UP);
    private static final int GREATEST_VOTERS = 5;

    private final ClusterClient client;
    private final String account;
    private final LocalSettings settings;
    private final ClusterPoller poller;
    private final Consumer<String> notes;

    /**
     * Does nothing yet.
     *
     * @param wanted the user's cluster settings by name
     * @param timeout the timeout for each step
     * @param check throws if waiting is pointless
     */
    LocalStartup(
            ClusterClient client,
            String account,
            Map<String, String> wanted,
            Duration timeout,
            Runnable check,
            Consumer<String> notes) {
        this.client = client;
        this.account = account;
        this.settings = new LocalSettings(wanted, this::store, notes);
        this.poller = new ClusterPoller("the local cluster", client::status, timeout, check);
        this.notes = notes;
    }

    /** Waits until all nodes are up, and stores the user's settings. */
    void awaitNodes(int nodes) {
        until(status -> {
            Optional<String> missing = notUp(status, nodes);
            if (missing.isEmpty()) {
                settings.storeWanted();
            }
            return missing;
        });
        notes.accept("the cluster has quorum");
    }

    /** Waits until the status shows the Windows cluster of so many hosts, with all its roles. */
    void awaitWindowsCluster(int hosts, int roles) {
        until(status -> status.getWindowsClustersList().stream()
                        .anyMatch(cluster -> cluster.getNodesCount() == hosts && cluster.getRolesCount() >= roles)
                ? Optional.empty()
                : Optional.of("the status does not show the Windows cluster with its roles yet"));
        notes.accept("the hosts are nodes of a Windows failover cluster");
    }

    /** Adds guests to these nodes in turn, and waits until they run. */
    void runGuests(List<VmSpec> guests, List<String> nodes) {
        Map<VmSpec, String> nodeOf = new HashMap<>();
        guests.forEach(guest -> nodeOf.put(guest, nodes.get(nodeOf.size() % nodes.size())));
        List<VmResult> results =
                LocalGuests.add(client, account, guests, guest -> Objects.requireNonNull(nodeOf.get(guest)));
        for (int i = 0; i < guests.size(); i++) {
            if (results.get(i).hasRefusal()) {
                addAgain(
                        guests.get(i),
                        nodes.get(i % nodes.size()),
                        CommandException.of(results.get(i).getRefusal()));
            }
        }
        until(LocalGuests::notRunning);
        notes.accept("the VMs are running");
    }

    /** Leaves the cluster with the user's settings alone, and returns its status. */
    GetStatusResponse finish() {
        poller.until(status -> {
            settings.restore();
            return Optional.empty();
        });
        return poller.until(status -> Optional.empty());
    }

    private void addAgain(VmSpec guest, String node, CommandException first) {
        GetStatusResponse now = until(status -> Optional.empty());
        if (first.code() == ExitCode.USAGE || (!has(now, guest) && lacksMemory(now, guest, node))) {
            throw first;
        }
        notes.accept(first.getMessage() + " (" + first.why() + "); trying again");
        until(status -> {
            return has(status, guest)
                    ? Optional.empty()
                    : LocalGuests.add(client, account, List.of(guest), _ -> node).stream()
                            .filter(VmResult::hasRefusal)
                            .map(result ->
                                    CommandException.of(result.getRefusal()).getMessage())
                            .findFirst();
        });
    }

    private static boolean has(GetStatusResponse status, VmSpec guest) {
        return status.getVmsList().stream().anyMatch(vm -> vm.getName().equals(guest.getName()));
    }

    /** No wait helps against this. */
    private static boolean lacksMemory(GetStatusResponse status, VmSpec guest, String name) {
        return status.getNodesList().stream()
                .filter(node -> node.getName().equals(name) && node.getState() == NodeState.NODE_STATE_UP)
                .anyMatch(node -> node.getMemoryTotal() > 0 && node.getMemoryAvailable() < guest.getMemory());
    }

    private GetStatusResponse until(Function<GetStatusResponse, Optional<String>> missing) {
        return poller.until(status -> {
            settings.watch(status);
            return missing.apply(status);
        });
    }

    private void store(Map<String, String> values) {
        SetConfigRequest request = SetConfigRequest.newBuilder()
                .setContext(LocalGuests.context(account))
                .putAllValues(values)
                .build();
        client.write(stub -> stub.setConfig(request));
    }

    private static Optional<String> notUp(GetStatusResponse status, int nodes) {
        if (!status.getQuorate()) {
            return Optional.of("no quorum yet");
        }
        if (status.getCoordinator().isEmpty() || !LocalSettings.mayChange(status)) {
            return Optional.of("no coordinator yet");
        }
        long up = status.getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_UP)
                .count();
        if (up < nodes) {
            return Optional.of(up + " of " + nodes + " nodes are Up");
        }
        return status.getNodesList().stream()
                .filter(node -> WITHOUT_LEASE.contains(node.getLease()) || node.getClosedForCount() > 0)
                .filter(node -> !node.getWitness())
                .map(node -> node.getName() + " cannot accept VMs yet")
                .findFirst()
                .or(() -> tooFewVoters(status.getQuorum(), nodes));
    }

    /** Voters are added one lease apart, so a longer lease would put off the moment from which a node may fail. */
    private static Optional<String> tooFewVoters(QuorumStatus quorum, int nodes) {
        int mayFail = (Math.min(nodes, GREATEST_VOTERS) - 1) / 2;
        return mayFail == 0 || (quorum.getKnown() && quorum.getSpare() >= mayFail)
                ? Optional.empty()
                : Optional.of("not all voters are active yet: " + quorum.getText());
    }
}
