package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.placement.SoundHosts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The status, validate, the previews and the explanation agree on whether Drover's own VMs can leave a Hyper-V host. */
class UndrainableHostsTest {

    private static final MoveFacts.Migration OFF =
            new MoveFacts.Migration(false, MoveFacts.Login.KERBEROS, false, Set.of());
    private static final NodeId HV1 = new NodeId("hv1");

    private final ClusterModel cluster = ClusterModel.of(3);

    UndrainableHostsTest() {
        cluster.running(
                Specs.of("web", 2).knownAs("web", "\\\\fs\\vms\\web.vmcx").withTraits(VmTraits.UNKNOWN.withHost("hv1")),
                "hv1");
        cluster.host("hv1").identifies("web", "web");
        List.of("hv1", "hv2", "hv3").forEach(host -> reads(host, facts -> facts));
    }

    private void reads(String host, UnaryOperator<MoveFacts> change) {
        HostAbilities sound = SoundHosts.abilities(host, host.equals("hv1") ? List.of("web") : List.of());
        cluster.host(host).offers(sound.withMoveFacts(change.apply(sound.moveFacts())));
        cluster.ticks(2);
    }

    private Validation.Outlook drain() {
        return Validation.of(cluster.view()).drains().get(HV1);
    }

    private Diagnosis diagnosis() {
        return Diagnosis.of(cluster.view(), Validation.of(cluster.view()), _ -> Optional.empty());
    }

    private Plan preview() {
        return ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();
    }

    @Test
    void aDrainPassesOverAHostWithoutLiveMigration() {
        reads("hv2", facts -> facts.withMigration(Optional.of(OFF)));

        assertThat(drain().isPossible()).isTrue();
        assertThat(diagnosis().problems()).isEmpty();
        assertThat(Explanation.of(cluster.vm("web"), cluster.view()).candidates())
                .filteredOn(candidate -> !candidate.possible())
                .extracting(candidate -> candidate.node().value(), Explanation.Candidate::why)
                .containsExactly(tuple("hv2", "live migration is off on hv2"));
        assertThat(LastMigrations.of(cluster.view())).isEmpty();

        cluster.end(cluster.begin(Requests.drain("hv1")));
        assertThat(cluster.nodeOf("web")).isEqualTo("hv3");
        assertThat(LastMigrations.of(cluster.view())).containsOnlyKeys(new NodeId("hv3"));
    }

    @Test
    void aHostThatNoVmCanLeaveIsAProblemAlthoughItsVmsFailOver() {
        reads("hv1", facts -> facts.withMigration(Optional.of(OFF)));

        assertThat(diagnosis().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.key()).isEqualTo("node_undrainable/hv1");
            assertThat(problem.text()).contains("web would stay", "live migration is off on hv1");
            assertThat(problem.toDo().withoutActions()).contains("Enable-VMMigration");
        });
        assertThat(preview().blocked()).hasSize(1);
        assertThat(Validation.of(cluster.view())
                        .failovers()
                        .get(new VmId("web"))
                        .isPossible())
                .isTrue();
    }

    @Test
    void whatIsUnreadIsNoYesAndNoProblemAndHoldsNoMoveBack() {
        List.of("hv2", "hv3").forEach(host -> reads(host, facts -> facts.withProcessor(List.of())));

        assertThat(drain().finding()).isEqualTo(Validation.Finding.NOT_KNOWN);
        assertThat(preview().doubts()).extracting(Obstacle::kind).containsExactly(ObstacleKind.NOT_KNOWN);
        assertThat(preview().notes()).anyMatch(note -> note.startsWith("not checked: web"));
        assertThat(diagnosis().problems()).isEmpty();

        cluster.end(cluster.begin(Requests.drain("hv1")));
        assertThat(cluster.nodeOf("web")).isNotEqualTo("hv1");
    }

    @Test
    void aVmThatStaysByItsOwnSettingIsOnlyAdvice() {
        cluster.running(Specs.of("bound", 2).withLiveMigratable(false), "hv1").ticks(2);

        assertThat(diagnosis().problems()).isEmpty();
        assertThat(diagnosis().advice())
                .anyMatch(advice -> RemedyText.of(advice).contains("would leave VMs on hv1"));
    }
}
