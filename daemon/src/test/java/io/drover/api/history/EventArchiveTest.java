package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventArchiveTest {
    @TempDir
    Path folder;

    private static List<Event> events(String origin, int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> Event.newBuilder()
                        .setOrigin(origin)
                        .setSequence(number)
                        .setAt(Timestamp.newBuilder().setSeconds(number))
                        .build())
                .toList();
    }

    private static List<Event> search(EventArchive archive, ListEventsRequest request, int limit) {
        NewestEvents found = new NewestEvents(limit);
        archive.search(request, found);
        return found.toList();
    }

    private static List<Event> all(EventArchive archive) {
        return search(archive, ListEventsRequest.getDefaultInstance(), Integer.MAX_VALUE);
    }

    @Test
    void floodStaysWithinTheLimitAndSparesOtherHosts() throws IOException {
        EventArchive archive = new EventArchive(folder, 30_000);
        archive.add(events("dead", 1, 10));
        for (int first = 1000; first < 6000; first += 1000) {
            archive.add(events("noisy", first, first + 999));
            archive.flush();
        }

        assertThat(all(archive)).containsAll(events("dead", 1, 10)).containsAll(events("noisy", 5990, 5999));
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isBetween(20_000L, 30_000L);
        }
    }

    @Test
    void periodAndLimitApplyAcrossSegments() {
        EventArchive archive = new EventArchive(folder);
        archive.add(events("a", 1, 1200));
        ListEventsRequest period = ListEventsRequest.newBuilder()
                .setSince(Timestamp.newBuilder().setSeconds(499))
                .setUntil(Timestamp.newBuilder().setSeconds(1001))
                .build();

        assertThat(search(archive, period, 1000)).isEqualTo(events("a", 499, 1000));
        assertThat(search(archive, period, 3)).isEqualTo(events("a", 998, 1000));
    }

    @Test
    void eventsStayInMemoryUntilTheyCanBeWritten() throws IOException {
        Path blocked = Files.createFile(folder.resolve("archive"));
        EventArchive archive = new EventArchive(blocked);
        archive.add(events("a", 1, 3));
        archive.flush();
        assertThat(all(archive)).hasSize(3);

        Files.delete(blocked);
        archive.flush();

        EventArchive reopened = new EventArchive(blocked);
        reopened.load();
        assertThat(all(reopened)).isEqualTo(events("a", 1, 3));
    }

    @Test
    void originMustBeANodeName() {
        EventArchive archive = new EventArchive(folder);
        archive.add(events("a/b", 1, 1));

        assertThat(archive.digests()).isEmpty();
    }

    @Test
    void warningsAreFoundWithoutTheDisk() throws IOException {
        EventArchive archive = new EventArchive(folder);
        Event warning = events("a", 9, 9).get(0).toBuilder()
                .setSeverity(Severity.SEVERITY_WARNING)
                .build();
        archive.add(events("a", 1, 8));
        archive.add(List.of(warning));
        archive.flush();
        Files.delete(folder.resolve("0-a.events"));

        assertThat(search(
                        archive,
                        ListEventsRequest.newBuilder()
                                .setLeastSeverity(Severity.SEVERITY_WARNING)
                                .build(),
                        10))
                .containsExactly(warning);
    }

    @Test
    void journalIsNeededOnlyForWhatIsNewOrTrimmed() {
        EventArchive archive = new EventArchive(folder, 30_000);
        assertThat(archive.lacksOwnFrom(Instant.MIN)).isEqualTo(Instant.MIN);

        archive.addOwn(events("a", 1, 10));
        assertThat(archive.lacksOwnFrom(Instant.MIN)).isEqualTo(Instant.ofEpochSecond(10));

        archive.addOwn(events("a", 11, 6000));
        assertThat(archive.lacksOwnFrom(Instant.MIN)).isEqualTo(Instant.MIN);
        assertThat(archive.lacksOwnFrom(Instant.ofEpochSecond(5900))).isEqualTo(Instant.ofEpochSecond(6000));
    }
}
