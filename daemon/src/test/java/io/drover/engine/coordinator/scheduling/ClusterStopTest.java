package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.vm.Priority;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterStopTest {
    private static final Request STOP = new Request.StopCluster(Requests.ADMIN, Optional.empty());

    /** The database has a lower priority than the application that starts after it. */
    private final ClusterModel cluster = ClusterModel.of(3)
            .running(Specs.of("dc", 4).withPriority(Priority.HIGH), "hv1")
            .running(Specs.of("db", 4).withPriority(Priority.LOW), "hv2")
            .running(Specs.of("app", 4).withStartAfter(List.of(new VmId("db"))), "hv3")
            .running(Specs.of("batch", 4).withPriority(Priority.LOW), "hv1");

    @BeforeEach
    void raiseTheLevel() {
        cluster.settings(cluster.settings().upToDate()).ticks(2);
    }

    private List<String> running() {
        return cluster.vms().keySet().stream()
                .filter(vm -> cluster.hosts().values().stream().anyMatch(host -> host.isExecuting(vm)))
                .map(VmId::value)
                .toList();
    }

    @Test
    void vmsStopInReverseOrderAsTheDryRunSays() {
        Verdict.Planned dryRun =
                (Verdict.Planned) cluster.ask(new Request.StopCluster(Requests.DRY_RUN, Optional.empty()));
        assertThat(dryRun.plan().notes()).containsExactly("first: batch", "then: app", "then: db", "then: dc");

        cluster.begin(STOP);
        Set<List<String>> seen = new LinkedHashSet<>();
        cluster.until(() -> seen.add(running()) && running().isEmpty(), Duration.ofMinutes(1));

        assertThat(seen)
                .containsExactly(
                        List.of("app", "batch", "db", "dc"),
                        List.of("app", "db", "dc"),
                        List.of("db", "dc"),
                        List.of("dc"),
                        List.of());
    }

    @Test
    void theOrderIsGivenUpInTimeForTheDeadline() {
        cluster.unstoppable("batch", true)
                .begin(new Request.StopCluster(Requests.ADMIN, Optional.of(Duration.ofMinutes(3))));

        cluster.until(() -> running().equals(List.of("batch")), Duration.ofSeconds(70));

        assertThat(cluster.now()).isAfter(ClusterModel.START.plusSeconds(60));
    }

    @Test
    void nothingStartsUntilTheStopIsCancelledAndThenEachVmWhereItWas() {
        OperationId stop = cluster.begin(STOP);
        assertThat(cluster.begin(STOP)).isEqualTo(stop);
        cluster.ticks(20).newCoordinator().ticks(20);
        assertThat(running()).isEmpty();
        assertThat(RemedyText.of(cluster.refused(Requests.start("dc")).remedies()))
                .containsExactly("drover cluster start");

        cluster.ask(Requests.cancel(stop));
        cluster.ticks(20);

        assertThat(Stream.of("dc", "db", "app", "batch").map(cluster::nodeOf))
                .containsExactly("hv1", "hv2", "hv3", "hv1");
        assertThat(cluster.nodes().values()).allMatch(node -> node.mode() == NodeMode.ACTIVE);
    }
}
