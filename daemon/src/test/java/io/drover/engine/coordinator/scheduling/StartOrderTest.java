package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** VMs start after those they depend on. */
class StartOrderTest {

    private static ClusterModel shop() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("db", "hv3", 4)
                .running(Specs.priority(Specs.of("web", 4), Priority.HIGH), "hv3");
        cluster.ask(Requests.set("web", "startAfter", "DB"));
        cluster.ask(Requests.set("db", "readyAfter", "30s"));
        return cluster.ticks(2);
    }

    private static boolean runs(ClusterModel cluster, String vm) {
        return cluster.hosts().values().stream().anyMatch(host -> host.isExecuting(new VmId(vm)));
    }

    @Test
    void failoverWaitsUntilTheDependencyHasRunLongEnough() {
        ClusterModel cluster = shop();
        cluster.host("hv3").powerOff();
        cluster.until(() -> runs(cluster, "db"), Duration.ofMinutes(1)).ticks(28);

        assertThat(runs(cluster, "web")).isFalse();
        assertThat(VmStates.of(cluster.vm("web"), cluster.view()).message())
                .startsWith("waiting for a dependency: db has not run for 30");
        assertThat(runs(cluster.ticks(5), "web")).isTrue();
    }

    @Test
    void requestedStartWaitsOnlyForADependencyThatIsStarting() {
        ClusterModel cluster = shop();
        cluster.end(cluster.begin(Requests.stop("db")));
        cluster.end(cluster.begin(Requests.stop("web")));
        assertThat(cluster.end(cluster.begin(Requests.start("web"))).state()).isEqualTo(OperationState.COMPLETED);

        cluster.end(cluster.begin(Requests.stop("web")));
        cluster.begin(Requests.start("db"));
        OperationId start = cluster.begin(Requests.start("web"));
        assertThat(cluster.ticks(20).step(start, "web").message()).startsWith("waiting for a dependency");
        assertThat(cluster.end(start).state()).isEqualTo(OperationState.COMPLETED);
    }

    @Test
    void theOnlyRoomGoesToTheDependencyAndIsNotTakenFromIt() {
        ClusterModel cluster = shop().running("load1", "hv1", 60).running("load2", "hv2", 64);
        cluster.settings(cluster.settings().withPlacement(PlacementPolicy.DEFAULTS.withPreempt(true)));
        Stream.of("load1", "load2").forEach(vm -> cluster.ask(Requests.set(vm, "priority", "high")));
        cluster.host("hv3").powerOff();

        assertThat(runs(cluster.ticks(60), "db")).isTrue();
        assertThat(cluster.operations()).isEmpty();
    }

    @Test
    void circlesAndUnknownNamesAreRefused() {
        ClusterModel cluster = shop().running("proxy", "hv1", 1);
        cluster.ask(Requests.set("proxy", "startAfter", "web"));

        assertThat(cluster.refused(Requests.set("db", "startAfter", "proxy")).why())
                .isEqualTo("db starts after proxy, which starts after web, which starts after db");
        assertThat(cluster.refused(Requests.set("db", "startAfter", "proxi")).why())
                .contains("no VM 'proxi'", "proxy");
        assertThat(cluster.refused(Requests.set("db", "readyAfter", "2h")).why())
                .contains("0s to 1h");
    }

    @Test
    void theLastReportOfASuspectedHostDoesNotCount() {
        ClusterModel cluster = shop().ticks(35);
        assertThat(awaitedByWeb(cluster)).isEmpty();

        cluster.host("hv3").powerOff();
        cluster.until(() -> !Suspicion.all(cluster.view()).isEmpty(), Duration.ofMinutes(1));

        assertThat(cluster.vm("db").phase()).isInstanceOf(Phase.Placed.class);
        assertThat(awaitedByWeb(cluster)).contains("waiting for a dependency: db does not run yet");
    }

    @Test
    void aDependencyThatIsLostDuringItsMoveIsWaitedFor() {
        ClusterModel cluster = shop().ticks(35).roundsOfMove(100);
        cluster.begin(Requests.migrateTo("db", "hv1"));
        assertThat(awaitedByWeb(cluster.ticks(2))).isEmpty();

        cluster.host("hv3").powerOff();
        cluster.until(() -> !Suspicion.all(cluster.view()).isEmpty(), Duration.ofMinutes(1));

        assertThat(cluster.vm("db").phase()).isInstanceOf(Phase.Migrating.class);
        assertThat(awaitedByWeb(cluster)).contains("waiting for a dependency: db does not run yet");
    }

    private static Optional<String> awaitedByWeb(ClusterModel cluster) {
        return StartOrder.awaited(new Round(cluster.view()), cluster.vm("web").spec());
    }

    @Test
    void anUnclaimedVmWaitsAgainIfItsDependencyFails() {
        ClusterModel cluster = ClusterModel.of(3).running("db", "hv3", 4).ticks(2);
        cluster.ask(Requests.set("db", "readyAfter", "30s"));
        VmSpec web = Specs.of("web", 4).withStartAfter(List.of(new VmId("db")));
        cluster.put(VmRecord.added(web, DesiredState.RUNNING).assignedTo(new NodeId("hv3")));

        cluster.host("hv3").powerOff();
        cluster.until(() -> runs(cluster, "db"), Duration.ofMinutes(1));

        assertThat(runs(cluster, "web")).isFalse();
        assertThat(runs(cluster.ticks(35), "web")).isTrue();
    }
}
