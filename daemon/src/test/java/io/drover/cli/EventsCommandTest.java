package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.cli.output.Quantities;
import io.drover.cli.status.SeenEvents;
import io.drover.proto.client.EventFilter;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The filters of {@code drover events}. The fake agent ignores them, as an older one does. */
class EventsCommandTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"2h, -120", "9:30, -150", "11:59:00, -1"})
    void ageAndTimeOfDayCountFromNow(String text, long minutes) throws IOException {
        assertThat(since(text)).isEqualTo(Samples.NOON.plusSeconds(minutes * 60));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01", "2026-03-01 00:00", "2026-03-01T00:00:00Z", "2026-03-01T01:00+01:00"})
    void datesAreTakenAsTablesAndJsonPrintThem(String text) throws IOException {
        assertThat(since(text)).isEqualTo("2026-03-01T00:00:00Z");
    }

    private Instant since(String text) throws IOException {
        try (FakeCluster cluster = new FakeCluster()) {
            new Run(home).agents(cluster.address()).drover("events", "--since", text);
            return Quantities.instant(
                    cluster.requests(ListEventsRequest.class).get(0).getSince());
        }
    }

    @Test
    void searchNeedsEveryWordInAnyCase() throws IOException {
        Event.Builder event = Event.newBuilder().setTopic("vm").setSubject("web");
        try (FakeCluster cluster = new FakeCluster()) {

            Run.Result result = new Run(home).agents(cluster.address()).drover("events", "--search", "PRIORITY web");

            assertThat(result.exit()).isZero();
            EventFilter asked =
                    new EventFilter(cluster.requests(ListEventsRequest.class).get(0));
            assertThat(asked)
                    .accepts(event.setText("priority=high").build())
                    .rejects(event.setText("has crashed").build());
        }
    }

    @Test
    void followerShowsEachEventOnceAcrossAClockChangeAndAReplacement() {
        List<Event> events = List.of(event(50, 100), event(51, 90), event(1, 200), event(2, 200));
        SeenEvents seen = new SeenEvents();

        assertThat(events.stream().filter(seen::add).toList()).isEqualTo(events);
        assertThat(events.stream().filter(seen::add).toList()).isEmpty();
    }

    private static Event event(long sequence, long second) {
        return Event.newBuilder()
                .setOrigin("node1")
                .setSequence(sequence)
                .setAt(Timestamp.newBuilder().setSeconds(second))
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "--since soon, is not a time",
        "--since 1h --until 2h, swap the two values",
        "--since 2999-01-01, is in the future",
        "--severity bad, choose info",
        "--follow --until 1h, omit --until"
    })
    void mistakeIsNamed(String options, String answer) {
        Run.Result result = new Run(home).drover(("events " + options).split(" "));

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(answer);
    }
}
