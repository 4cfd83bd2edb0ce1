package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.events.EventJournal;
import io.drover.api.history.EventArchive;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.settings.FeatureLevel;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that do not read what they asked for: nothing is kept for them, and they are let go. */
class SlowClientsTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2026-01-01T12:00:00Z"));
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration SHORT = Duration.ofMillis(20);

    @TempDir
    Path folder;

    @Test
    void watcherOfEventsIsSentOnlyWhatItTakesAndMissesNothing() {
        try (EventJournal journal = EventJournal.open(folder, SELF, CLOCK)) {
            append(journal, 1, 30);
            SlowClient<WatchEventsResponse> client = new SlowClient<>(3);
            watch(journal, LONG, client);
            append(journal, 31, 40);
            assertThat(client.sent()).hasSize(3);

            client.take(100);

            assertThat(client.sent())
                    .extracting(message -> message.getEvent().getSequence())
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(11, 40).boxed().toList());
        }
    }

    @Test
    void aWatcherThatReadsNothingIsDroppedToMakeRoom() throws Exception {
        try (EventJournal journal = EventJournal.open(folder, SELF, CLOCK)) {
            append(journal, 1, 30);
            for (int i = 0; i < EventJournal.FOLLOWERS_MAX; i++) {
                SlowClient<WatchEventsResponse> client = new SlowClient<>(1);
                watch(journal, SHORT, client);
                Status end = client.end.get(30, TimeUnit.SECONDS);
                assertThat(end.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
                assertThat(end.getDescription()).contains("the client read nothing for");
            }
            SlowClient<WatchEventsResponse> next = new SlowClient<>(100);
            watch(journal, LONG, next);
            assertThat(next.sent()).hasSize(20);
        }
    }

    @Test
    void slowWatcherOfAStateIsToldTheLatestOnly() {
        SlowClient<String> client = new SlowClient<>(1);
        PacedStream<String> stream = new PacedStream<>(client, LONG);
        stream.latest("1");
        stream.latest("2");
        stream.latest("3");
        assertThat(client.sent()).containsExactly("1");

        client.take(1);
        assertThat(client.sent()).containsExactly("1", "3");

        stream.latest("4");
        stream.end();
        assertThat(client.sent()).as("the last state counts").containsExactly("1", "3", "4");
        assertThat(client.end).isCompletedWithValue(Status.OK);
    }

    @Test
    void nextReportIsTakenOnceTheAnswerToTheOneBeforeIs() {
        CompletableFuture<Optional<ReportServer.Answer>> answer = new CompletableFuture<>();
        SlowClient<ReportResponse> client = new SlowClient<>(1);
        StreamObserver<ReportRequest> reports = new ReportServer(report -> answer).report(client);
        client.take(0);
        assertThat(client.asked()).isEqualTo(1);

        reports.onNext(ReportRequest.newBuilder()
                .setNode("node2")
                .setFeatureLevel(FeatureLevel.NEWEST)
                .build());
        client.take(0);
        assertThat(client.asked()).as("not answered yet").isEqualTo(1);

        answer.complete(Optional.of(new ReportServer.Answer(1, NodeOrders.NONE)));
        assertThat(client.asked()).as("the answer is not taken yet").isEqualTo(1);

        client.take(1);
        assertThat(client.asked()).isEqualTo(2);
    }

    private void watch(EventJournal journal, Duration timeout, SlowClient<WatchEventsResponse> client) {
        new EventFeed(SELF, journal, new EventArchive(folder), CLOCK, timeout)
                .watch(WatchEventsRequest.newBuilder().setBacklog(20).build(), Map::of, client);
    }

    private static void append(EventJournal journal, int first, int last) {
        for (int i = first; i <= last; i++) {
            journal.append(Reason.of(Severity.INFO, EventKind.NODE, SELF, "event " + i));
        }
    }
}
