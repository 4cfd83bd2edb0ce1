package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.api.events.EventFollower;
import io.drover.api.events.EventJournal;
import io.drover.api.history.EventArchive;
import io.drover.api.history.Histories;
import io.drover.api.history.HistoryReplicator;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that copy and query each other's events over gRPC. */
class EventReplicationTest {
    private static final ClusterAccess UNUSED = (ClusterAccess) Proxy.newProxyInstance(
            ClusterAccess.class.getClassLoader(), new Class<?>[] {ClusterAccess.class}, (proxy, method, arguments) -> {
                // Copying events must work without the cluster, so any call fails the test.
                throw new UnsupportedOperationException(method.getName());
            });

    @TempDir
    Path folder;

    private final List<Member> members = new ArrayList<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicLong seconds = new AtomicLong();
    private final AtomicLong eventsSent = new AtomicLong();
    private final InstantSource clock = () -> Instant.ofEpochSecond(seconds.incrementAndGet(), 123_456_789);

    private final class Member extends ClusterServiceGrpc.ClusterServiceImplBase {
        final NodeId name;
        final boolean isOldVersion;
        final EventJournal journal;
        final EventFeed feed;
        final HistoryReplicator replicator;
        final Server server;
        final ManagedChannel channel;

        Member(String name, String disk) throws IOException {
            this(name, disk, false);
        }

        Member(String name, String disk, boolean isOldVersion) throws IOException {
            this.name = new NodeId(name);
            this.isOldVersion = isOldVersion;
            Path data = folder.resolve(disk);
            EventArchive archive = new EventArchive(data.resolve("archive"));
            journal = EventJournal.open(data, this.name, clock);
            feed = new EventFeed(this.name, journal, archive, clock);
            Histories histories = new Histories(data, "", archive, UNUSED, clock, clock);
            replicator = histories.replicator(journal, tasks::add);
            String address = InProcessServerBuilder.generateName();
            InProcessServerBuilder builder =
                    InProcessServerBuilder.forName(address).directExecutor().addService(this);
            if (!isOldVersion) {
                builder.addService(histories);
            }
            server = builder.build().start();
            channel = InProcessChannelBuilder.forName(address).directExecutor().build();
            members.add(this);
        }

        @Override
        public void listEvents(ListEventsRequest request, StreamObserver<ListEventsResponse> out) {
            Observers.answer(
                    feed.list(request, Map.of())
                            .whenComplete((answer, failure) -> eventsSent.addAndGet(answer.getEventsCount())),
                    out);
        }

        Map<NodeId, Channel> peers() {
            return members.stream()
                    .filter(other -> !other.name.equals(name))
                    .collect(Collectors.toMap(other -> other.name, other -> other.channel));
        }

        void log(String text) {
            journal.append(Reason.of(Severity.INFO, EventKind.VM, "web", text));
        }

        List<String> list(ListEventsRequest.Builder request) {
            return feed.list(request.build(), peers()).toCompletableFuture().join().getEventsList().stream()
                    .map(Event::getText)
                    .toList();
        }

        List<String> list() {
            return list(ListEventsRequest.newBuilder());
        }

        void awaitStored(int events) {
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> {
                        round();
                        assertThat(list(ListEventsRequest.newBuilder()
                                        .setLimit(10_000)
                                        .setLocalOnly(true)
                                        .setIncludeCopies(true)))
                                .hasSize(events);
                    });
        }

        void stop() {
            members.remove(this);
            channel.shutdownNow();
            server.shutdownNow();
            journal.close();
        }
    }

    private void round() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        members.stream()
                .filter(each -> !each.isOldVersion)
                .forEach(each -> each.replicator.replicate(
                        true,
                        each.peers().keySet(),
                        node -> Optional.ofNullable(each.peers().get(node))));
    }

    @AfterEach
    void stop() {
        List.copyOf(members).forEach(Member::stop);
    }

    @Test
    void eventsOutlastTheReplacementOfEveryHostAndARestart() throws IOException {
        Member a = new Member("a", "a");
        Member b = new Member("b", "b");
        a.log("first a");
        b.log("evicted b");
        b.awaitStored(2);
        a.stop();

        Member successor = new Member("a", "empty");
        successor.log("second a");
        assertThat(successor.list()).containsExactly("first a", "evicted b", "second a");
        b.awaitStored(3);
        successor.awaitStored(3);
        assertThat(b.list()).containsExactly("first a", "evicted b", "second a");
        assertThat(successor.journal.latest(10)).as("what followers get").hasSize(1);
        stop();

        Member restarted = new Member("a", "empty");
        round();
        assertThat(restarted.list()).containsExactly("first a", "evicted b", "second a");
    }

    @Test
    void olderAgentGetsNoDuplicatesAndItsJournalIsCopiedAfterItsUpgrade() throws IOException {
        Member old = new Member("a", "a", true);
        Member b = new Member("b", "b");
        old.log("old");
        b.log("b");
        new Member("c", "c").log("c");
        b.awaitStored(2);
        assertThat(b.list()).containsExactly("old", "b", "c");
        assertThat(b.list(ListEventsRequest.newBuilder().setLocalOnly(true))).containsExactly("b");

        old.stop();
        Member upgraded = new Member("a", "a");
        b.awaitStored(3);
        upgraded.stop();
        assertThat(b.list()).containsExactly("old", "b", "c");
    }

    @Test
    void burstThatOverrunsTheFollowerIsCopiedCompletely() throws IOException {
        Member a = new Member("a", "a");
        Member b = new Member("b", "b");
        round();
        int events = EventFollower.WAITING_MAX + 100;
        IntStream.range(0, events).forEach(number -> a.log("event " + number));

        b.awaitStored(events);
    }

    @Test
    void damagedCopyIsFetchedAgain() throws IOException {
        Member a = new Member("a", "a");
        Member b = new Member("b", "b");
        a.log("kept");
        b.awaitStored(1);

        Files.writeString(folder.resolve("b/archive/0-a.events"), "damaged", StandardOpenOption.TRUNCATE_EXISTING);
        b.awaitStored(1);
        a.stop();

        assertThat(b.list()).containsExactly("kept");
    }

    @Test
    void searchFetchesOnlyWhatTheLocalCopyLacks() throws IOException {
        Member a = new Member("a", "a");
        Member b = new Member("b", "b");
        IntStream.range(0, 600).forEach(number -> a.log("event " + number));
        b.awaitStored(600);
        Member c = new Member("c", "c");
        c.awaitStored(600);
        a.stop();
        c.log("event not yet copied");

        assertThat(b.list(ListEventsRequest.newBuilder().setLimit(10_000))).hasSize(601);
        assertThat(b.list(ListEventsRequest.newBuilder().setWords("event").setLimit(2)))
                .containsExactly("event 599", "event not yet copied");
        assertThat(eventsSent).hasValueLessThan(10);
    }
}
