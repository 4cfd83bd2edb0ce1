package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.node.ProofKind;
import io.drover.model.problem.Cause;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmState;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an administrator sees and can do when a host runs on without its agent and its watchdog process. */
class HostWithoutAgentTest extends FailoverFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ClusterModel cluster = ClusterModel.of(3);

    private void silence(VmSpec vm) {
        cluster.host("hv3").observer().publishEndpoint();
        cluster.running(vm, "hv3").ticks(2);
        cluster.host("hv3").unattended();
        cluster.ticks(30);
    }

    private static VmSpec pinned() {
        return Specs.of("db", 4).withPossibleOwners(List.of(HV3));
    }

    @Test
    void itsVmIsUnmonitoredAndACriticalProblemNamesTheCommand() {
        silence(Specs.of("db", 4));
        ClusterView view = cluster.newCoordinator().ticks(10).view();

        assertThat(cluster.nodeOf("db")).isEqualTo("hv3");
        assertThat(VmStates.of(cluster.vm("db"), view).state()).isEqualTo(VmState.UNMONITORED);
        assertThat(Diagnosis.of(view, Validation.of(view), vm -> Optional.empty())
                        .problems())
                .anySatisfy(problem -> {
                    assertThat(problem.isCritical()).isTrue();
                    assertThat(problem.cause()).isEqualTo(Cause.HOST_MAY_BE_RUNNING);
                    assertThat(RemedyText.of(problem.toDo())).contains("drover node confirm-dead hv3");
                });
    }

    @Test
    void confirmingItDeadNeedsForce() {
        silence(Specs.of("db", 4));

        assertThat(cluster.refused(Requests.confirmDead("hv3", false)).why()).contains("answers on the network");
        cluster.ask(Requests.confirmDead("hv3", true));
        assertThat(cluster.node("hv3").proof()).isEqualTo(ProofKind.ADMINISTRATOR);
    }

    @Test
    void itsVmStaysKnownAsItsGuestWhenRemovedFromTheCluster() {
        silence(Specs.of("db", 4));
        cluster.ask(Requests.remove("db"));

        assertThat(cluster.node("hv3").unmanaged().vms()).containsExactly(new VmId("db"));
    }

    @Test
    void itIsPoweredOffForAVmThatCanStartElsewhereWhichCountsAsOneFailure() {
        cluster.device("hv3");
        silence(Specs.of("db", 4));

        assertThat(cluster.node("hv3").proof()).isEqualTo(ProofKind.POWER_OFF);
        assertThat(cluster.node("hv3").departures()).hasSize(1);
        assertThat(cluster.node("hv3").powerCycle()).isPresent();
        assertThat(cluster.nodeOf("db")).isNotEqualTo("hv3");
    }

    @Test
    void withAPinnedVmItIsPoweredOffOnlyOnRequest() {
        cluster.device("hv3");
        silence(pinned());
        assertThat(cluster.shot()).isEmpty();

        cluster.ask(Requests.fence("hv3"));
        cluster.until(() -> cluster.node("hv3").proof() == ProofKind.POWER_OFF, TIMEOUT);
        assertThat(cluster.node("hv3").powerCycle()).isEmpty();
    }
}
