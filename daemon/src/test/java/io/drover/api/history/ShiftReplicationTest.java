package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.api.ClusterAccess;
import io.drover.api.events.EventJournal;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.vm.VmFailure;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetAvailabilityRequest;
import io.drover.proto.v1.GetAvailabilityResponse;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListWatchesRequest;
import io.drover.proto.v1.StoredShift;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Voters that record, copy and query the uptime history over gRPC. */
class ShiftReplicationTest {
    @TempDir
    Path folder;

    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).ticks(4);
    private final Map<NodeId, Voter> voters = new ConcurrentHashMap<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private NodeId coordinator = new NodeId("hv1");

    private final class Voter implements ServerInterceptor {
        final NodeId name;
        final EventJournal journal;
        final Histories histories;
        final HistoryReplicator replicator;
        final Server server;
        final ManagedChannel channel;
        boolean isOldVersion;

        Voter(NodeId name, Path data) throws IOException {
            this.name = name;
            journal = EventJournal.open(data, name, cluster::now);
            histories = new Histories(
                    data, "", new EventArchive(data.resolve("archive")), access(), cluster::now, cluster::now);
            replicator = histories.replicator(journal, tasks::add);
            String address = InProcessServerBuilder.generateName();
            server = InProcessServerBuilder.forName(address)
                    .directExecutor()
                    .addService(histories)
                    .intercept(this)
                    .build()
                    .start();
            channel = InProcessChannelBuilder.forName(address).directExecutor().build();
        }

        @SuppressWarnings("unchecked") // A proxy gets its arguments without their types.
        private ClusterAccess access() {
            return (ClusterAccess) Proxy.newProxyInstance(
                    ClusterAccess.class.getClassLoader(),
                    new Class<?>[] {ClusterAccess.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "self" -> name;
                        case "peers" -> peers();
                        case "agent" -> channelTo((NodeId) arguments[0]);
                        case "coordinates" -> name.equals(coordinator);
                        case "coordinator" -> channelTo(coordinator);
                        case "lastKnownView" -> CompletableFuture.completedFuture(cluster.view());
                        case "withView" ->
                            CompletableFuture.completedFuture(
                                    ((Function<ClusterView, ?>) arguments[0]).apply(cluster.view()));
                        // Histories only read, so a request to the cluster is a defect.
                        default -> throw new UnsupportedOperationException(method.getName());
                    });
        }

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            calls.add(name + " " + call.getMethodDescriptor().getBareMethodName());
            if (isOldVersion && !"ListWatches".equals(call.getMethodDescriptor().getBareMethodName())) {
                call.close(Status.UNIMPLEMENTED, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return next.startCall(call, headers);
        }

        Map<NodeId, Channel> peers() {
            return voters.values().stream()
                    .filter(other -> !other.name.equals(name))
                    .collect(Collectors.toMap(other -> other.name, other -> other.channel));
        }

        List<StoredShift> stored() {
            return HistoryServiceGrpc.newBlockingStub(channel)
                    .listWatches(ListWatchesRequest.getDefaultInstance())
                    .getShiftsList();
        }

        void stop() {
            voters.remove(name);
            channel.shutdownNow();
            server.shutdownNow();
            histories.close();
            journal.close();
        }
    }

    private Optional<Channel> channelTo(NodeId node) {
        return Optional.ofNullable(voters.get(node)).map(voter -> voter.channel);
    }

    private Voter voter(String name) {
        return Objects.requireNonNull(voters.get(new NodeId(name)));
    }

    private void start(String name, String disk) throws IOException {
        voters.put(new NodeId(name), new Voter(new NodeId(name), folder.resolve(disk)));
    }

    @BeforeEach
    void startAll() throws IOException {
        for (String name : List.of("hv1", "hv2", "hv3")) {
            start(name, name);
        }
    }

    @AfterEach
    void stopAll() {
        List.copyOf(voters.values()).forEach(Voter::stop);
    }

    private void replicate() {
        voters.values()
                .forEach(each -> each.replicator.replicate(true, each.peers().keySet(), this::channelTo));
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void pass(int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            cluster.tick();
            voter(coordinator.value()).histories.tend(true, Optional.empty());
            voters.values().forEach(each -> each.histories.tend(true, Optional.empty()));
            replicate();
        }
    }

    /** Records a coordinator's term, in which the VM crashes once. */
    private void term(String leader) {
        coordinator = new NodeId(leader);
        cluster.newCoordinator();
        pass(6);
        cluster.put(cluster.vm("web").withFailure(new VmFailure(cluster.now(), new NodeId("hv2"), "crash")));
        pass(14);
        awaitEqualCopies();
    }

    private void awaitEqualCopies() {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    replicate();
                    return voters.values().stream()
                                    .map(Voter::stored)
                                    .distinct()
                                    .count()
                            == 1;
                });
    }

    private GetAvailabilityResponse report(String node, Instant until) {
        return voter(node)
                .histories
                .queries()
                .uptime(GetAvailabilityRequest.newBuilder()
                        .setUntil(Times.toProto(until))
                        .build())
                .toCompletableFuture()
                .join();
    }

    @Test
    void reportIsUnchangedAfterAllVotersWereAbsentAndReplacedInTurn() throws IOException {
        List<String> names = List.of("hv1", "hv2", "hv3");
        for (int i = 0; i < names.size(); i++) {
            voter(names.get(i)).stop();
            term(names.get((i + 1) % names.size()));
            start(names.get(i), names.get(i));
            term(names.get(i));
        }
        Instant until = cluster.now().minusSeconds(2);
        GetAvailabilityResponse before = report("hv3", until);
        assertThat(before.getVms(0).getOutagesList()).hasSize(6);

        for (int i = 0; i < names.size(); i++) {
            voter(names.get(i)).stop();
            term(names.get((i + 1) % names.size()));
            start(names.get(i), "empty" + i);
            term(names.get(i));
        }

        assertThat(names).allSatisfy(node -> assertThat(report(node, until)).isEqualTo(before));
    }

    @Test
    void idleVotersMakeOneCallToEachOtherAndAQueryReadsTheLocalCopy() {
        term("hv1");
        calls.clear();
        pass(1);
        assertThat(calls).hasSize(6).allMatch(call -> call.endsWith("ListEventSegments"));

        calls.clear();
        assertThat(report("hv2", cluster.now())).isEqualTo(report("hv1", cluster.now()));
        assertThat(calls)
                .filteredOn(call -> !call.endsWith("GetGuestLog"))
                .containsExactly("hv2 ListWatches", "hv1 ListWatches");
    }

    @Test
    void damagedCopyIsFetchedAgain() throws IOException {
        term("hv1");
        term("hv2");
        List<StoredShift> all = voter("hv3").stored();
        long first = Times.fromProto(all.get(0).getSince()).toEpochMilli();

        Files.writeString(folder.resolve("hv3/availability/" + first + ".watch"), "");

        awaitEqualCopies();
        assertThat(voter("hv3").stored()).isEqualTo(all);
    }
}
