package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.events.EventJournal;
import io.drover.api.history.EventArchive;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history, filtered. */
class EventFeedTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    Path folder;

    private Instant now = START;

    /** One event a minute. */
    private void append(EventJournal journal, Severity severity, EventKind kind, String subject, String text) {
        journal.append(Reason.of(severity, kind, subject, text));
        now = now.plusSeconds(60);
    }

    private List<String> list(EventJournal journal, UnaryOperator<ListEventsRequest.Builder> filters) {
        return new EventFeed(SELF, journal, new EventArchive(folder), () -> now)
                        .list(filters.apply(ListEventsRequest.newBuilder()).build(), Map.of())
                        .toCompletableFuture()
                        .join()
                        .getEventsList()
                        .stream()
                        .map(Event::getText)
                        .toList();
    }

    @Test
    void eachFilterChoosesItsEvents() {
        try (EventJournal journal = EventJournal.open(folder, SELF, () -> now)) {
            append(journal, Severity.WARNING, EventKind.NODE, "node2", "is down");
            append(journal, Severity.INFO, EventKind.MIGRATION, "web", "leaves node2 (best)");
            append(journal, Severity.ERROR, EventKind.VM, "node2", "is a VM");
            append(journal, Severity.INFO, EventKind.VM, "web2", "starts on node20, not on node2.1");

            assertThat(list(journal, ask -> ask.setVm("WEB"))).containsExactly("leaves node2 (best)");
            assertThat(list(journal, ask -> ask.setVm("node2"))).containsExactly("is a VM");
            assertThat(list(journal, ask -> ask.setNode("NODE2.example.com")))
                    .containsExactly("is down", "leaves node2 (best)");
            assertThat(list(journal, ask -> ask.setNode("node1"))).hasSize(3).doesNotContain("is down");
            assertThat(list(journal, ask -> ask.setLeastSeverity(io.drover.proto.v1.Severity.SEVERITY_WARNING)))
                    .containsExactly("is down", "is a VM");
            assertThat(list(
                            journal,
                            ask -> ask.setSince(Times.toProto(START.plusSeconds(60)))
                                    .setUntil(Times.toProto(START.plusSeconds(180)))))
                    .containsExactly("leaves node2 (best)", "is a VM");
        }
    }

    @Test
    void limitCountsWhatPassesAndReachesIntoTheFiles() {
        try (EventJournal journal = EventJournal.open(folder, SELF, () -> now)) {
            append(journal, Severity.INFO, EventKind.VM, "web", "first");
            append(journal, Severity.INFO, EventKind.VM, "web", "second");
            append(journal, Severity.INFO, EventKind.VM, "db", "other");
        }
        try (EventJournal journal = EventJournal.open(folder, SELF, () -> now)) {
            append(journal, Severity.INFO, EventKind.VM, "web", "third");
            append(journal, Severity.INFO, EventKind.VM, "db", "other");

            assertThat(list(journal, ask -> ask.setVm("web").setLimit(2))).containsExactly("second", "third");
            assertThat(list(journal, ask -> ask.setVm("web").setSince(Times.toProto(START))))
                    .containsExactly("first", "second", "third");
        }
    }
}
