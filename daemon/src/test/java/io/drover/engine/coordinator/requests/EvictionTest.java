package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.NodeMessages;
import io.drover.engine.coordinator.view.RemainingVms;
import io.drover.model.NodeId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeState;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The removal of a dead host, by the advice that the cluster gives. */
class EvictionTest {
    private static final NodeId DEAD = new NodeId("hv3");
    private static final VmSpec UNPROTECTED =
            Specs.of("app", 4).withProtectionLevel(ProtectionLevel.MOVED).withUnleased(true);

    private final ClusterModel cluster = ClusterModel.of(3);

    private void loseHost() {
        cluster.ticks(2).host("hv3").powerOff();
        cluster.ticks(30);
    }

    private Verdict evict() {
        cluster.ask(Requests.removeVoter("hv3", false));
        cluster.until(() -> !cluster.voters().members().contains(DEAD), Duration.ofMinutes(2));
        return cluster.ask(Requests.removeNode("hv3"));
    }

    @Test
    void theAdviceLeadsToTheRemovalAndToARunningVm() {
        cluster.running(UNPROTECTED, "hv3");
        loseHost();

        assertThat(NodeMessages.of(cluster.view().nodes().get(DEAD), NodeState.DOWN, cluster.view()))
                .doesNotContain("runs no VMs");
        assertThat(String.join(
                        "; ",
                        RemedyText.of(
                                cluster.refused(Requests.removeNode("hv3")).remedies())))
                .contains("drover node confirm-dead hv3 --reason")
                .doesNotContain("drover failover resume");
        cluster.ask(Requests.confirmDead("hv3", false));
        evict();

        assertThat(cluster.ticks(2).nodes()).doesNotContainKey(DEAD);
        assertThat(cluster.toDo("app")).endsWith("drover vm start app");
        cluster.end(cluster.begin(Requests.start("app")));
        assertThat(cluster.nodeOf("app")).isIn("hv1", "hv2");
    }

    private Eviction plan(Eviction.Host host) {
        return Eviction.of(cluster.view(), DEAD, host);
    }

    @Test
    void eachPlannedStepIsAcceptedAndIsNotPlannedAgain() {
        cluster.running(UNPROTECTED, "hv3");
        loseHost();
        List<Action> left = new ArrayList<>(
                plan(Eviction.Host.POWERED_OFF).steps().actions().toList());
        assertThat(left)
                .extracting(Action::kind)
                .containsExactly(ActionKind.CONFIRM_DEAD, ActionKind.REMOVE_VOTER, ActionKind.REMOVE_NODE);

        while (!left.isEmpty()) {
            assertThat(plan(Eviction.Host.POWERED_OFF).steps().actions()).containsExactlyElementsOf(left);
            assertThat(cluster.ask(ActionRequests.of(left.remove(0)).orElseThrow()))
                    .isInstanceOf(Verdict.Accepted.class);
            cluster.ticks(60);
        }
        assertThat(cluster.nodes()).doesNotContainKey(DEAD);
    }

    @Test
    void thePlanIsRefusedAsItsRequestsWouldBe() {
        cluster.running(UNPROTECTED, "hv3").ticks(2);
        assertThat(plan(Eviction.Host.POWERED_OFF).refusal().map(RequestError::why))
                .contains("the node is not down");
        assertThat(plan(Eviction.Host.LEAVING).steps().actions())
                .extracting(Action::kind)
                .containsExactly(ActionKind.REMOVE_VOTER, ActionKind.REMOVE_NODE);

        loseHost();
        assertThat(plan(Eviction.Host.FAILED).refusal()).contains(cluster.refused(Requests.removeNode("hv3")));
    }

    @Test
    void theRemovalNamesTheVmsThatAreOff() {
        cluster.running(
                        UNPROTECTED.withTraits(
                                new VmTraits("HV3", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), 0)),
                        "hv3")
                .running("web", "hv3", 4);
        cluster.host("hv3").guest("template", GuestState.OFF, 0);
        cluster.end(cluster.begin(Requests.stop("app")));
        assertThat(RemainingVms.hostOf(cluster.vm("app"), cluster.view())).contains(DEAD);
        loseHost();

        assertThat(((Verdict.Accepted) evict()).proposal().reasons())
                .extracting(Reason::text)
                .satisfiesExactly(
                        node -> assertThat(node).startsWith("is removed"),
                        app -> assertThat(app).contains("own disks", "remove it from the cluster"),
                        template -> assertThat(template).contains("not in the cluster"));
        assertThat(RemainingVms.hostOf(cluster.vm("app"), cluster.view())).isEmpty();
    }
}
