package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartBlocker;
import io.drover.engine.coordinator.scheduling.targets.TemporaryStop;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.HostAbilities;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TemporaryStopTest {
    /** An x says that the stop is refused. */
    private static final String TABLE = """
    .                  RESTART  MOVE  DRAIN_SAVE  DRAIN_SHUT_DOWN  PREEMPTION  RESET  FENCING
    CONFLICTING_COPY   x        x     x           x                x           x      x
    LOST_CONFIGURATION x        x     x           x                x           x      x
    MONITORED_ONLY     x        x     x           x                x           x      x
    RESTART_LIMIT      -        x     -           x                x           x      x
    DISARMED           -        -     -           -                x           x      x
    NO_AUTO_START      -        -     -           -                -           -      x
    DEPENDENCY         x        x     -           x                -           x      x
    """;

    private final ClusterModel cluster =
            ClusterModel.of(3).running(startingAfter("app", "db"), "hv1").ticks(2);

    private static VmSpec startingAfter(String vm, String first) {
        return Specs.of(vm, 1).withStartAfter(List.of(new VmId(first)));
    }

    @ParameterizedTest
    @EnumSource(StartBlocker.class)
    void everyStopIsJudgedAgainstEveryBlocker(StartBlocker blocker) {
        List<List<String>> rows =
                TABLE.lines().map(line -> List.of(line.split(" +", -1))).toList();
        List<String> row = rows.stream()
                .filter(cells -> cells.get(0).equals(blocker.name()))
                .findAny()
                .orElseThrow();
        assertThat(TemporaryStop.values()).noneMatch(this::isRefused);

        ClusterModel blocked = blockedBy(blocker);

        for (TemporaryStop stop : TemporaryStop.values()) {
            boolean isRefused =
                    stop.obstacle(new Round(blocked.view()), blocked.vm("app")).isPresent();
            assertThat(isRefused ? "x" : "-")
                    .as(stop.name())
                    .isEqualTo(row.get(rows.get(0).indexOf(stop.name())));
        }
    }

    private ClusterModel blockedBy(StartBlocker blocker) {
        VmRecord app = cluster.vm("app");
        return switch (blocker) {
            case CONFLICTING_COPY ->
                cluster.put(app.withOtherCopies(
                        List.of(new OtherCopy(new NodeId("hv2"), OtherCopy.State.CONFLICTING, cluster.now()))));
            case LOST_CONFIGURATION -> {
                cluster.host("hv1").offers(HostAbilities.UNKNOWN.withLostConfigurations(Set.of(app.id())));
                yield cluster.ticks(1);
            }
            case MONITORED_ONLY -> cluster.put(app.withSpec(app.spec().withProtectionLevel(ProtectionLevel.WATCHED)));
            case RESTART_LIMIT -> cluster.put(app.withFailed(true));
            case DISARMED ->
                cluster.settings(cluster.settings()
                        .withFailover(cluster.settings().failover().suspended(Optional.empty(), "work")));
            case NO_AUTO_START -> cluster.put(app.withSpec(app.spec().withPriority(Priority.NO_AUTO_START)));
            case DEPENDENCY -> cluster.waiting(Specs.of("db", 1000));
        };
    }

    private boolean isRefused(TemporaryStop stop) {
        return stop.obstacle(new Round(cluster.view()), cluster.vm("app")).isPresent();
    }

    @Test
    void aDependencyThatIsAboutToStartIsNoObstacleUnlessItsOwnIsStuck() {
        cluster.waiting(startingAfter("db", "dc"));
        assertThat(isRefused(TemporaryStop.MOVE)).isFalse();

        cluster.waiting(Specs.of("dc", 1000));
        assertThat(isRefused(TemporaryStop.MOVE)).isTrue();
    }

    @Test
    void thePreviewOfADrainObjectsToSavingAVmWithAnAssignedDevice() {
        cluster.settings(cluster.settings().upToDate());
        cluster.running(
                        Specs.of("cad", 1)
                                .withTraits(VmTraits.UNKNOWN
                                        .withHost("HV2")
                                        .withMobilityLimits(List.of(MobilityLimit.ASSIGNED_DEVICE))),
                        "hv2")
                .ticks(2);

        Verdict preview = cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv2", Immovable.SAVE)));

        assertThat(((Verdict.Planned) preview).plan().blocked())
                .extracting(Obstacle::kind)
                .containsExactly(ObstacleKind.NOT_SAVABLE);
    }
}
