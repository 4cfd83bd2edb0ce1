package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeMode;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Priority;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Hosts have 64 GiB, and hv1 is the one that is being updated. */
class UpdatePausesTest {
    private static ClusterModel updating(int hosts) {
        ClusterModel cluster = ClusterModel.of(hosts);
        cluster.end(cluster.begin(Requests.drain("hv1").forUpdate()));
        return cluster;
    }

    @Test
    void takesOnlyTheVmsThatFitNowhereElse() {
        ClusterModel cluster = updating(2).running("resident", "hv2", 40);

        cluster.waiting(Specs.of("large", 30))
                .waiting(Specs.prefers(Specs.of("small", 4), "hv1"))
                .quiet();

        assertThat(cluster.host("hv1").guest("large")).contains(GuestState.RUNNING);
        assertThat(cluster.host("hv2").guest("small")).contains(GuestState.RUNNING);
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.PAUSED);
    }

    @Test
    void isUsedBeforeAnyVmIsPreempted() {
        ClusterModel cluster = updating(2).running(Specs.of("low", 40).withPriority(Priority.LOW), "hv2");
        cluster.settings(cluster.settings().withPlacement(PlacementPolicy.DEFAULTS.withPreempt(true)));

        cluster.waiting(Specs.of("high", 40).withPriority(Priority.HIGH)).quiet();

        assertThat(cluster.host("hv1").guest("high")).contains(GuestState.RUNNING);
        assertThat(cluster.host("hv2").guest("low")).contains(GuestState.RUNNING);
    }

    @Test
    void receivesLiveMigrationsFromAHostThatShutsDown() {
        ClusterModel cluster = updating(2).running("web", "hv2", 4);

        cluster.host("hv2").leaving(true);
        cluster.until(() -> cluster.nodeOf("web").equals("hv1"), Duration.ofMinutes(1));

        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void receivesLiveMigrationsFromAFailingHost() {
        ClusterModel cluster = updating(2).running("web", "hv2", 4);

        cluster.host("hv2").health(HealthLevel.CRITICAL);
        cluster.until(() -> cluster.nodeOf("web").equals("hv1"), Duration.ofMinutes(1));

        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void staysClosedWhileItShutsDown() {
        ClusterModel cluster = updating(2).running("resident", "hv2", 40);
        cluster.host("hv1").leaving(true);
        cluster.hear();

        cluster.waiting(Specs.of("large", 30)).quiet();

        assertThat(cluster.host("hv1").guest("large")).isEmpty();
    }

    @Test
    void staysClosedOnceAnAdministratorDrainsItAndTheStatusNamesTheCommand() {
        ClusterModel cluster = updating(2).running("resident", "hv2", 40);
        cluster.end(cluster.begin(Requests.drain("hv1")));

        cluster.waiting(Specs.of("large", 30)).quiet();

        assertThat(cluster.host("hv1").guest("large")).isEmpty();
        assertThat(Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty())
                        .problems())
                .anyMatch(problem -> RemedyText.of(problem.toDo()).endsWith("drover node resume hv1"));
    }
}
