package io.drover.sim.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.GetAvailabilityRequest;
import io.drover.proto.v1.GetBackupRequest;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmSpec;
import io.drover.sim.lab.Waits;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Takes a {@link ScaleCluster} through a cold start, a drain, the coordinator's death, and queries. */
final class ScaleTrial {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LIMIT = Duration.ofMinutes(8);

    private static final Duration POLL = Duration.ofSeconds(2);

    private static final int QUERIES_AT_ONCE = 100;

    /** Takes each figure as soon as it is measured. */
    interface Figures {
        void add(String what, double value, String unit) throws IOException;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final ScaleCluster cluster;
    private final List<VmSpec> specs;
    private final List<String> vms;
    private final Figures figures;
    private GetStatusResponse status = GetStatusResponse.getDefaultInstance();

    /** The node that gets all calls. Once the cluster runs, it is not the coordinator. */
    private String asked;

    ScaleTrial(ScaleCluster cluster, List<VmSpec> specs, Figures figures) {
        this.cluster = cluster;
        this.figures = figures;
        this.specs = specs;
        this.vms = specs.stream().map(VmSpec::getName).toList();
        this.asked = cluster.nodes().get(0);
    }

    /** Starts the cluster with its history and its VMs, and returns a node that is not the coordinator. */
    @CanIgnoreReturnValue
    String fill() throws IOException, InterruptedException {
        PastYear year = new PastYear(cluster.nodes(), vms);
        year.writeShifts(cluster.voters().stream().map(cluster::data).toList());
        cluster.nodes().forEach(node -> year.writeEvents(node, cluster.data(node)));
        time("form the cluster", () -> {
            start();
            awaitUp(cluster.nodes());
        });
        phase("add and start all VMs", this::addVms);
        return asked;
    }

    void run(Duration rest) throws IOException, InterruptedException {
        fill();
        cluster.cutAllPower();
        phase("cold start", () -> {
            start();
            awaitRunning();
        });
        phase("drain", this::drain);
        phase("death of the coordinator's host", this::killCoordinator);
        phase("rest", () -> rest(rest));
        try (Client client = cluster.client(asked)) {
            timeQueries(client);
            phase(QUERIES_AT_ONCE + " queries at once", () -> flood(client));
        }
        figures.add("most heap of an agent, with garbage", cluster.peakHeap(), "MiB");
        figures.add("longest garbage collection", cluster.longestCollection(), "ms");
    }

    private void start() throws IOException {
        cluster.startVoters();
        awaitUp(cluster.voters());
        cluster.startOthers();
    }

    private void awaitUp(List<String> nodes) {
        await(
                nodes.size() + " nodes are up",
                () -> status.getQuorum().getAlive() == cluster.voters().size()
                        && status.getNodesList().stream()
                                        .filter(node -> node.getState() == NodeState.NODE_STATE_UP
                                                && node.getClosedForCount() == 0)
                                        .count()
                                >= nodes.size());
    }

    private void addVms() throws IOException {
        try (Client client = cluster.client(status.getCoordinator())) {
            ManyCalls.addVms(client, cluster.nodes().size(), vms.size(), specs::get);
        }
        awaitRunning();
    }

    /** Takes the last node that has its share of the VMs. One that was slow in the cold start has lost them. */
    private void drain() throws IOException {
        String node = cluster.nodes().stream()
                .filter(each -> !each.equals(status.getCoordinator())
                        && guestFiles(each).length
                                >= vms.size() / cluster.nodes().size())
                .reduce((earlier, later) -> later)
                .orElseThrow();
        figures.add("VMs on the host to drain", guestFiles(node).length, "");
        try (Client client = cluster.client(asked)) {
            var _ = client.calls()
                    .drainNode(DrainNodeRequest.newBuilder()
                            .setContext(Client.context())
                            .setNode(node)
                            .build());
        }
        awaitEmpty(node);
    }

    private void killCoordinator() throws IOException {
        String dead = status.getCoordinator();
        cluster.cutPower(dead);
        awaitEmpty(dead);
    }

    private void rest(Duration length) throws IOException {
        Duration before = cluster.cpu(status.getCoordinator());
        Waits.pass(length);
        figures.add(
                "coordinator at rest",
                100.0 * cluster.cpu(status.getCoordinator()).minus(before).toMillis() / length.toMillis(),
                "% of a core");
    }

    private void timeQueries(Client client) throws IOException, InterruptedException {
        for (Map.Entry<String, Runnable> query : queries(client).entrySet()) {
            time("call " + query.getKey() + ", first", query.getValue()::run);
            time("call " + query.getKey() + ", again", query.getValue()::run);
        }
        // A host is down, so the cluster is degraded.
        time("drover status", () -> cluster.command(asked, "status", 1));
        for (String command : List.of("incident", "uptime " + vms.get(1), "uptime --csv")) {
            time("drover " + command, () -> cluster.command(asked, command, 0));
        }
    }

    private static SortedMap<String, Runnable> queries(Client client) {
        return new TreeMap<>(Map.<String, Runnable>of(
                "GetStatus",
                client::status,
                "GetIncident",
                () -> require(
                        client.calls()
                                        .getIncident(GetIncidentRequest.getDefaultInstance())
                                        .getPastCount()
                                > 1,
                        "past incidents"),
                "GetAvailability",
                () -> require(
                        client.calls()
                                        .getAvailability(GetAvailabilityRequest.getDefaultInstance())
                                        .getVms(0)
                                        .getMonthsCount()
                                >= 12,
                        "a year of uptime"),
                "GetBackup",
                () -> require(
                        client.calls()
                                        .getBackup(GetBackupRequest.getDefaultInstance())
                                        .getVms()
                                > 0,
                        "VMs"),
                "ListEvents",
                () -> require(
                        client.calls()
                                        .listEvents(ListEventsRequest.newBuilder()
                                                .setLimit(10_000)
                                                .build())
                                        .getEventsCount()
                                > 0,
                        "events")));
    }

    private static void require(boolean isThere, String what) {
        if (!isThere) {
            throw new IllegalStateException("an answer lacks " + what);
        }
    }

    private void flood(Client client) throws IOException {
        List<Runnable> queries = List.copyOf(queries(client).values());
        AtomicInteger failed = new AtomicInteger();
        ManyCalls.run(QUERIES_AT_ONCE, QUERIES_AT_ONCE, number -> {
            try {
                queries.get(number % queries.size()).run();
            } catch (StatusRuntimeException e) {
                failed.incrementAndGet();
            }
        });
        figures.add("queries refused or timed out", failed.get(), "");
    }

    private void awaitEmpty(String node) {
        awaitGuests(
                cluster.nodes().stream().filter(other -> !other.equals(node)).toList());
        await(
                "all VMs have left " + node,
                () -> areRunning()
                        && status.getVmsList().stream()
                                .noneMatch(vm -> vm.getNode().equals(node)));
    }

    /** Asks the hypervisors first, because a status of thousands of VMs is costly enough to slow what it observes. */
    private void awaitGuests(List<String> nodes) {
        Waits.until("the hosts have all guests", POLL, LIMIT, () -> {
            cluster.requireAlive();
            return nodes.stream().mapToInt(node -> guestFiles(node).length).sum() >= vms.size();
        });
    }

    private void awaitRunning() {
        awaitGuests(cluster.nodes());
        await("all VMs run", this::areRunning);
    }

    private boolean areRunning() {
        return Client.runningVms(status) == vms.size();
    }

    private void await(String what, BooleanSupplier isSo) {
        Waits.until(what, POLL, LIMIT, () -> {
            cluster.requireAlive();
            // A connection that was kept would back off for longer than an agent takes to start.
            try (Client client = cluster.client(asked)) {
                status = client.statusAtOnce();
            } catch (IOException | StatusRuntimeException e) {
                return false;
            }
            return !status.getCoordinator().isEmpty() && isSo.getAsBoolean();
        });
        asked = status.getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_UP)
                .map(node -> node.getName())
                .filter(node -> cluster.voters().contains(node) && !node.equals(status.getCoordinator()))
                .findFirst()
                .orElse(asked);
    }

    private void time(String what, Work work) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        work.run();
        cluster.requireAlive();
        figures.add(what, Waits.millisSince(begun) / 1000, "s");
    }

    /** Also counts the guests that were interrupted meanwhile, by the hypervisors' own files. */
    private void phase(String what, Work work) throws IOException, InterruptedException {
        Map<Path, JsonNode> before = guests();
        time(what, work);
        figures.add(
                what + ": VMs paused or restarted",
                (double) guests().entrySet().stream()
                        .filter(guest -> wasInterrupted(before.get(guest.getKey()), guest.getValue()))
                        .count(),
                "");
    }

    /** A guest's file changes only with its state. A new one has earlier ticks only after a pause or a migration. */
    private static boolean wasInterrupted(@Nullable JsonNode before, JsonNode now) {
        if (now.required("state").asString("").equals("DEPARTED")) {
            return false;
        }
        return before != null
                ? !before.equals(now)
                : now.required("counterThen").asLong(0) > 0
                        && now.required("token").asString("").isEmpty();
    }

    private Map<Path, JsonNode> guests() throws IOException {
        Map<Path, JsonNode> guests = new HashMap<>();
        for (String node : cluster.nodes()) {
            for (File file : guestFiles(node)) {
                try {
                    guests.put(file.toPath(), JSON.readTree(Files.readAllBytes(file.toPath())));
                } catch (NoSuchFileException e) {
                    // It has just migrated away.
                }
            }
        }
        return guests;
    }

    private File[] guestFiles(String node) {
        return Objects.requireNonNullElse(
                cluster.guests().resolve(node).toFile().listFiles((folder, name) -> name.endsWith(".json")),
                new File[0]);
    }
}
