package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.ClusterAccess;
import io.drover.api.Observers;
import io.drover.codec.HistoryCodec;
import io.drover.engine.history.PeriodMap;
import io.drover.engine.history.ShiftIndex;
import io.drover.model.NodeId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.ListWatchesRequest;
import io.drover.proto.v1.ListWatchesResponse;
import io.drover.proto.v1.StoredShift;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gathers the shifts of three agents over gRPC. */
class GatheredShiftsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00.000000500Z");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    @TempDir
    Path folder;

    private final Map<NodeId, ManagedChannel> channels = new HashMap<>();
    private final List<Server> servers = new ArrayList<>();
    private final AtomicInteger sent = new AtomicInteger();
    private final GatheredShifts gathered = new GatheredShifts(
            (ClusterAccess) Proxy.newProxyInstance(
                    ClusterAccess.class.getClassLoader(),
                    new Class<?>[] {ClusterAccess.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "self" -> A;
                        case "peers" -> channels;
                        case "agent" -> Optional.ofNullable(channels.get((NodeId) arguments[0]));
                        // Gathering must work without a coordinator, so any other call fails the test.
                        default -> throw new UnsupportedOperationException(method.getName());
                    }),
            node -> false,
            () -> START,
            Optional.empty());

    private static Instant hour(int number) {
        return START.plus(Duration.ofHours(number));
    }

    /** A shift of 300 KB, in whose first minute a VM is down. */
    private static StoredShift shift(int from, int to) {
        return StoredShift.newBuilder()
                .setSince(Times.toProto(hour(from)))
                .setUntil(Times.toProto(hour(to)))
                .addLapses(Lapse.newBuilder()
                        .setVm("web")
                        .setCause("host_lost")
                        .setHost("h".repeat(300_000))
                        .setSince(Times.toProto(hour(from)))
                        .setUntil(Times.toProto(hour(from).plusSeconds(60))))
                .build();
    }

    private ShiftFolder agent(NodeId node, int from, int to, boolean isOldVersion) throws IOException {
        ShiftFolder shifts = new ShiftFolder(folder.resolve(node.value()), () -> START);
        IntStream.range(from, to).forEach(hour -> shifts.add(shift(hour, hour + 1)));
        String address = InProcessServerBuilder.generateName();
        servers.add(InProcessServerBuilder.forName(address)
                .addService(new HistoryServiceGrpc.HistoryServiceImplBase() {
                    @Override
                    public void listWatches(ListWatchesRequest request, StreamObserver<ListWatchesResponse> out) {
                        ListWatchesResponse page = shifts.after(
                                Times.fromProto(request.getAfter()), isOldVersion ? List.of() : request.getKnownList());
                        sent.addAndGet(page.getShiftsCount());
                        Observers.answer(CompletableFuture.completedStage(page), out);
                    }
                })
                .build()
                .start());
        channels.put(node, InProcessChannelBuilder.forName(address).build());
        return shifts;
    }

    private static List<Instant> outages(ShiftIndex index, int limit) {
        return new Uptimes(index, Set.of(), START, index.end().orElseThrow(), ZoneOffset.UTC)
                .outages().latest(limit).ofLostHosts().stream()
                        .map(outage -> outage.since())
                        .sorted()
                        .toList();
    }

    private List<Instant> outages() {
        return gathered.read(Set.of(B, C), Instant.MAX, (index, silent) -> outages(index, 100))
                .toCompletableFuture()
                .join();
    }

    @AfterEach
    void stop() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void copiesAreNotFetchedAndALaterQueryGetsOnlyWhatHasChanged() throws IOException {
        ShiftFolder own = agent(A, 0, 20, false);
        agent(B, 0, 20, false);
        agent(C, 0, 20, false);
        assertThat(outages()).hasSize(20);
        assertThat(sent.getAndSet(0)).as("all, and two more first pages").isLessThanOrEqualTo(20 + 2 * 4);

        own.add(shift(19, 21).toBuilder().clearLapses().build());

        assertThat(outages()).hasSize(19);
        assertThat(sent).hasValue(1);
    }

    @Test
    void voterThatReturnsFillsInEarlierTimesEvenWithAnOlderVersion() throws IOException {
        agent(A, 9, 10, false);
        agent(new NodeId("former"), 8, 9, false);
        assertThat(outages()).containsExactly(hour(8), hour(9));

        agent(B, 0, 9, true);

        assertThat(outages()).hasSize(10);
        assertThat(gathered.read(Set.of(B, C), Instant.MAX, (index, silent) -> silent)
                        .toCompletableFuture()
                        .join())
                .containsExactly("c");
    }

    @Test
    void fullIndexKeepsTheNewestAndDoesNotAskForTheRestAgain() {
        ShiftIndex index = new ShiftIndex(100);
        IntStream.range(0, 50).forEach(hour -> index.put(HistoryCodec.fromProto(shift(hour, hour + 1))));

        assertThat(outages(index, 100)).hasSizeBetween(9, 11);
        assertThat(outages(index, 2)).containsExactly(hour(48), hour(49));
        assertThat(index.known()).extracting(PeriodMap.Part::from).containsExactly(Instant.EPOCH);
    }
}
