package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.NodeReport;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import io.drover.proto.v1.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the coordinators' watches make of a cluster's days. */
class AvailabilityTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).running("db", "hv3", 4).ticks(4);
    private final Map<Timestamp, Watch> watches = new HashMap<>();
    private Watcher watcher = new Watcher();

    private void pass(Duration time) {
        for (Instant end = cluster.now().plus(time); cluster.now().isBefore(end); cluster.tick()) {
            watcher.look(cluster.view()).ifPresent(watch -> watches.put(watch.getSince(), watch));
        }
    }

    private void passUntilRunning(String vm, String notOn) {
        while (cluster.hosts().values().stream()
                .noneMatch(host -> !host.id().value().equals(notOn) && host.isExecuting(new VmId(vm)))) {
            pass(Duration.ofMillis(1));
        }
    }

    private VmAvailability of(String vm) {
        Instant seen = watches.values().stream()
                .map(watch -> Times.fromProto(watch.getUntil()))
                .reduce(Instant.MIN, TimeOrder::later);
        return new Uptimes(watches.values(), Instant.EPOCH, seen, ZoneOffset.UTC).of(vm);
    }

    private static void assertLasts(com.google.protobuf.Duration found, Duration expected) {
        assertThat(Times.fromProto(found)).isCloseTo(expected, Duration.ofSeconds(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageRunsFromTheHostsDeathToTheStartElsewhere(boolean isCoordinatorLostToo) {
        pass(Duration.ofSeconds(30));
        Instant death = cluster.now();
        cluster.host("hv2").powerOff();
        if (isCoordinatorLostToo) {
            cluster.skip(Duration.ofSeconds(8)).newCoordinator();
            watcher = new Watcher();
        }
        passUntilRunning("web", "hv2");
        Duration down = Duration.between(death, cluster.now());
        pass(Duration.ofSeconds(30));

        assertThat(of("web").getOutagesList()).singleElement().satisfies(outage -> {
            assertThat(outage.getCause()).isEqualTo("host_lost");
            assertLasts(outage.getLength(), down);
        });
        assertThat(of("web").getAll().getUnknown().getSeconds()).isZero();
        assertThat(of("db").getOutagesList()).isEmpty();
        assertThat(of("db").getAll().getShare()).isOne();
    }

    @Test
    void aLiveMigrationIsNoOutageAndAStopIsAPlannedOne() {
        pass(Duration.ofSeconds(5));
        cluster.ask(Requests.drain("hv2"));
        pass(Duration.ofSeconds(30));
        assertThat(of("web").getOutagesList()).isEmpty();

        cluster.ask(Requests.turnOff("web"));
        pass(Duration.ofMinutes(5));
        cluster.ask(Requests.start("web"));
        pass(Duration.ofSeconds(30));

        assertThat(of("web").getOutagesList()).map(VmOutage::getCause).containsExactly("stopped");
        assertLasts(of("web").getAll().getPlanned(), Duration.ofMinutes(5));
        assertThat(of("web").getAll().getShare()).isOne();
    }

    @Test
    void timeThatNobodyHasSeenIsUnknownInEachOfItsMonths() {
        pass(Duration.ofSeconds(10));
        cluster.skip(Duration.ofDays(40)).newCoordinator();
        pass(Duration.ofSeconds(10));

        assertThat(of("web").getOutagesList()).isEmpty();
        assertThat(of("web").getMonthsList())
                .map(month -> month.getMonth() + " "
                        + Times.fromProto(month.getUnknown()).plusMinutes(1).toDays())
                .containsExactly("2030-01 31", "2030-02 9");
        assertLasts(of("web").getAll().getUp(), Duration.ofSeconds(18));
    }

    @Test
    void aFolderGivesBackWhatItWasGivenAndSkipsADamagedFile(@TempDir Path folder) throws IOException {
        pass(Duration.ofSeconds(10));
        cluster.skip(Duration.ofHours(1)).newCoordinator();
        pass(Duration.ofSeconds(10));
        List<Watch> all = watches.values().stream()
                .sorted(Comparator.comparing(watch -> watch.getSince().getSeconds()))
                .toList();
        try (WatchFolder first = new WatchFolder(folder)) {
            first.put(all.get(0));
            first.put(all.get(1).toBuilder().setUntil(all.get(1).getSince()).build());
            first.put(all.get(1));
        }
        Files.writeString(folder.resolve("5.watch"), "damaged");

        WatchFolder next = new WatchFolder(folder);

        assertThat(next.after(Instant.EPOCH).getWatchesList()).isEqualTo(all);
        assertThat(next.after(Times.fromProto(all.get(0).getUntil())).getWatchesList())
                .containsExactly(all.get(1));
        assertThat(next.after(next.end()).getWatchesList()).isEmpty();
    }

    @Test
    void theLoadOfADayIsKeptAndNoMore(@TempDir Path folder) throws IOException {
        NodeReport report = cluster.host("hv2").report();
        Instant end = ClusterModel.START.plus(Duration.ofHours(30));
        for (Instant now = ClusterModel.START; now.isBefore(end); now = now.plus(Duration.ofMinutes(10))) {
            new LoadFolder(folder).add(report, now);
        }

        assertThat(new LoadFolder(folder).lastDay("web", end))
                .hasSize(24 * 6)
                .allMatch(point -> point.getMemory() == 4L << 30);
        assertThat(new LoadFolder(folder).lastDay("db", end)).isEmpty();
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).hasSize(25);
        }
    }
}
