package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.failover.FailoverFixture;
import io.drover.engine.coordinator.failover.FencingDuties;
import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** VMs that are put into the cluster while a host runs them, or may. */
class VmAdditionsTest {
    private static final NodeId HV3 = new NodeId("hv3");
    private static final VmId VM = new VmId("vm1");

    /** vm1 was taken out of the cluster and runs on, on hv3, whose lease does not hold it any more. */
    private static ClusterModel takenOut() {
        ClusterModel cluster = ClusterModel.of(4)
                .running("vm1", "hv3", 4)
                .running("vm2", "hv1", 4)
                .ticks(2);
        cluster.ask(Requests.remove("vm1"));
        cluster.host("hv3").listed("vm1", false);
        return cluster;
    }

    private static ClusterModel cutOff(ClusterModel cluster) {
        cluster.host("hv3").cut(true);
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, Duration.ofSeconds(30));
        return cluster;
    }

    private static Request.AddVm add(String vm, DesiredState desired) {
        return Requests.add(Specs.of(vm, 4), desired);
    }

    private static Request.AddVm confirmed(String reason) {
        return new Request.AddVm(
                new Request.Context("ada", reason, false, ""),
                Specs.of("vm1", 4),
                Optional.empty(),
                DesiredState.RUNNING,
                true);
    }

    // ---- a host that does not know yet that the VM was taken out

    @Test
    void aVmThatItsFormerHostMayStillStartIsNotAssignedElsewhere() {
        ClusterModel cluster = takenOut();
        cluster.host("hv3").guest("vm1", GuestState.OFF, 4).mayStart("vm1", true);
        cluster.hear();

        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).why())
                .isEqualTo(
                        "it may run on node hv3, which has not yet learned that the VM was removed from the cluster");

        cluster.host("hv3").mayStart("vm1", false);
        cluster.hear();
        cluster.ask(add("vm1", DesiredState.RUNNING));
    }

    // ---- a host that cannot be asked

    @ParameterizedTest
    @EnumSource(DesiredState.class)
    void aVmThatRanOnAnIsolatedHostIsRefusedAndTheHostIsNamed(DesiredState desired) {
        RequestError problem = cutOff(takenOut()).refused(add("vm1", desired));

        assertThat(problem.kind()).isEqualTo(ErrorKind.REFUSED);
        assertThat(problem.why())
                .isEqualTo("it may run on node hv3, which ran it outside the cluster when it was last reachable;"
                        + " self-fencing stops only highly available VMs");
        assertThat(RemedyText.of(problem.remedies())).anyMatch(remedy -> remedy.contains("--confirmed-off --reason"));
    }

    @Test
    void theNextCoordinatorKnowsThatToo() {
        ClusterModel cluster = cutOff(takenOut()).newCoordinator().ticks(10);

        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).why()).contains("hv3");
    }

    @Test
    void aVmRemovedJustBeforeItsHostWasIsolatedIsRefusedToo() {
        ClusterModel cluster = ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2);
        cluster.ask(Requests.remove("vm1"));

        assertThat(cutOff(cluster).refused(add("vm1", DesiredState.RUNNING)).why())
                .contains("hv3");
    }

    @Test
    void aDeadHostKeepsNobodyFromAddingWhatItNeverRan() {
        ClusterModel cluster = cutOff(takenOut());
        assertThat(cluster.ask(add("vm8", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);

        cluster.newCoordinator().hear();
        assertThat(cluster.ask(add("vm9", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aHostThatHasNoPowerRunsNothing() {
        ClusterModel cluster = takenOut().device("hv3");
        cluster.host("hv3").powerOff();
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, Duration.ofSeconds(30));
        assertThat(cluster.node("hv3").fencingProof()).contains("no power");

        assertThat(cluster.ask(add("vm1", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);
    }

    /** A proof by the lease says nothing of guests that no lease holds. */
    @Test
    void theDeviceOfAHostThatIsGoneIsAskedForAsLongAsSomethingMayRunThere() {
        ClusterModel cluster = cutOff(takenOut()).device("hv3").newCoordinator().ticks(5);
        FencingDuty ask = new FencingDuty.AskPower(HV3);
        assertThat(FencingDuties.of(cluster.view())).contains(ask);

        cluster.put(cluster.node("hv3")
                .withUnmanaged(cluster.node("hv3").unmanaged().without(VM)));
        assertThat(FencingDuties.of(cluster.view())).doesNotContain(ask);
    }

    @Test
    void aHostThatIsConfirmedDeadRunsNothing() {
        ClusterModel cluster = takenOut();
        cluster.put(cluster.node("hv3").withFencing(FencingState.FENCING, ""));
        cluster.host("hv3").powerOff();
        cluster.lose(proposal ->
                proposal.reasons().stream().anyMatch(reason -> reason.text().contains("is fenced")));
        cluster.ticks(15);
        cluster.lose(proposal -> false);
        cluster.ask(new Request.ConfirmDead(Requests.ADMIN, HV3, true));
        assertThat(cluster.node("hv3").fencingProof()).contains("confirmed dead");

        assertThat(cluster.ask(add("vm1", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aConfirmationThatAVmIsOffIsRecordedWithItsReason() {
        ClusterModel cluster = cutOff(takenOut());

        assertThat(cluster.refused(confirmed(" ")).kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(cluster.ask(confirmed("hv3 was scrapped"))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.node("hv3").unmanaged().vms())
                .as("it keeps nobody from adding it once more")
                .doesNotContain(VM);
        cluster.ticks(2);

        assertThat(cluster.host(cluster.nodeOf("vm1")).guest("vm1")).contains(GuestState.RUNNING);
        assertThat(cluster.told())
                .anyMatch(text -> text.endsWith("; ada has made sure that no host runs it: hv3 was scrapped"));
    }

    @Test
    void aRejoinedHostMayRunAnythingUntilItHasReported() {
        ClusterModel cluster = takenOut();
        cluster.host("hv3").cut(true);
        cluster.joinAgain(HV3);
        Request.AddVm request = add("vm9", DesiredState.RUNNING);

        assertThat(AwaitedReports.isAwaited(cluster.newCoordinator().view(), request))
                .isTrue();
        assertThat(cluster.refused(request).why()).contains("hv3", "rejoined");

        cluster.put(cluster.node("hv3").withFencing(FencingState.FENCING, ""));
        assertThat(cluster.refused(request).why())
                .as("it is not proved gone yet")
                .contains("hv3", "rejoined");
    }

    /** It was added there a moment before, and the note on its host's record is older than that. */
    @Test
    void anUnmanagedGuestStartsElsewhereOnceItsHostIsFenced() {
        ClusterModel cluster = ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2);
        cluster.host("hv3").powerOff();
        FailoverFixture.prove(cluster, "hv3");
        NodeRecord gone = cluster.node("hv3");
        cluster.put(gone.withUnmanaged(gone.unmanaged().with(VM)));
        cluster.round();

        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Assigned.class);
    }

    // ---- a host that is about to run it

    @Test
    void aPausedGuestIsNotStartedElsewhereBecauseItMayResume() {
        ClusterModel cluster = takenOut();
        cluster.host("hv3").guest("vm1", GuestState.PAUSED, 4);
        cluster.hear();

        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).why())
                .isEqualTo("node hv3 has it in memory, paused");
        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).toString())
                .contains("resume it in the hypervisor of hv3")
                .doesNotContain("--confirmed-off");
    }

    @Test
    void aVmThatMayBeStartingIsNotRemoved() {
        ClusterModel cluster = ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2);
        cluster.host("hv3").forget("vm1");
        cluster.hear();

        assertThat(AwaitedReports.isAwaited(cluster.view(), Requests.remove("vm1")))
                .isTrue();
        assertThat(cluster.refused(Requests.remove("vm1")).why())
                .isEqualTo("it is being started or stopped on node hv3");

        cluster.ticks(2);
        assertThat(AwaitedReports.isAwaited(cluster.view(), Requests.remove("vm1")))
                .isFalse();
        assertThat(cluster.ask(Requests.remove("vm1"))).isInstanceOf(Verdict.Accepted.class);
    }

    /** Nobody would let it go on afterwards. */
    @Test
    void aVmPausedByHandIsRemovedButNotOnePausedForALease() {
        ClusterModel cluster = ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2);
        cluster.host("hv3").guest("vm1", GuestState.PAUSED, 4).lease().restart(1);
        cluster.hear();
        assertThat(cluster.refused(Requests.remove("vm1")).why())
                .isEqualTo("node hv3 keeps it paused or saved until the node regains its lease");

        cluster.host("hv3").lease().renew();
        cluster.hear();
        assertThat(cluster.ask(Requests.remove("vm1"))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aHostThatCannotBeAskedKeepsNobodyFromTakingOutWhatItHas() {
        ClusterModel cluster =
                ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2).newCoordinator();

        assertThat(AwaitedReports.isAwaited(cluster.view(), Requests.remove("vm1")))
                .isTrue();
        assertThat(cluster.ask(Requests.remove("vm1"))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.node("hv3").unmanaged().vms()).contains(VM);
    }

    /** A paused one goes on from its memory as soon as somebody lets it. */
    @Test
    void anIsolatedHostsPausedGuestIsRefusedButNotItsStoppedOne() {
        ClusterModel cluster = ClusterModel.of(4);
        cluster.host("hv3").guest("vm1", GuestState.PAUSED, 4).guest("vm2", GuestState.OFF, 0);
        cutOff(cluster.ticks(2));

        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).why()).contains("hv3");
        assertThat(cluster.ask(add("vm2", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);
    }

    // ---- a host that runs it

    @Test
    void aGuestOnAHostThatIsBeingFencedIsRefused() {
        ClusterModel cluster = takenOut();
        cluster.host("hv3").listed("vm1", true);
        cluster.hear();
        cluster.put(cluster.node("hv3").withFencing(FencingState.FENCING, ""));

        assertThat(cluster.refused(add("vm1", DesiredState.RUNNING)).why())
                .isEqualTo("node hv3 runs it, and is being fenced");
        assertThat(cluster.ask(add("vm9", DesiredState.RUNNING))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aRunningGuestIsAddedOnceItsHostsLeaseCoversIt() {
        ClusterModel cluster = takenOut();
        cluster.hear();
        Request.AddVm request = add("vm1", DesiredState.RUNNING);

        assertThat(AwaitedReports.isAwaited(cluster.view(), request)).isTrue();
        assertThat(AwaitedReports.listings(cluster.view(), List.of(request), HV3))
                .containsExactly(VM);
        assertThat(AwaitedReports.listings(cluster.view(), List.of(request), new NodeId("hv1")))
                .isEmpty();
        assertThat(cluster.refused(request).why())
                .isEqualTo("node hv3 runs it, and has not yet confirmed that its lease covers the VM");

        cluster.host("hv3").listed("vm1", true);
        cluster.hear();
        assertThat(AwaitedReports.isAwaited(cluster.view(), request)).isFalse();
        cluster.ask(request);
        assertThat(cluster.vm("vm1").phase()).as("from its first record on").isEqualTo(new Phase.Placed(HV3, 1));
    }

    @Test
    void aRequestThatAddsNothingPutsNoGuestUnderTheLease() {
        ClusterModel cluster = takenOut();
        cluster.hear();
        Request.AddVm asOff = add("vm1", DesiredState.OFF);
        Request toUnknownNode = Requests.addTo(asOff.spec(), "hv9");
        Request dryRun = new Request.AddVm(Requests.DRY_RUN, asOff.spec(), Optional.empty(), DesiredState.RUNNING);

        assertThat(AwaitedReports.listings(cluster.view(), List.of(asOff, toUnknownNode, dryRun), HV3))
                .isEmpty();
        assertThat(cluster.refused(asOff).why()).isEqualTo("it is to be off, and runs on hv3");
        assertThat(cluster.ask(dryRun)).isNotInstanceOf(Verdict.Refused.class);
        assertThat(cluster.vm(VM)).isEmpty();
    }

    @Test
    void whatRunsIsNotAddedAsOff() {
        ClusterModel cluster = takenOut();
        cluster.host("hv3").listed("vm1", true);
        cluster.hear();

        assertThat(cluster.refused(add("vm1", DesiredState.OFF)).why()).isEqualTo("it is to be off, and runs on hv3");
    }

    @Test
    void nodeThatMayRunUnmanagedGuestsIsRemovedOnlyByForce() {
        ClusterModel cluster = cutOff(takenOut());
        cluster.until(() -> !cluster.voters().members().contains(HV3), Duration.ofMinutes(2));

        assertThat(cluster.refused(Requests.removeNode("hv3")).why()).contains("not clustered", "vm1");

        cluster.ask(new Request.RemoveNode(Requests.ADMIN, HV3, true));
        assertThat(cluster.nodes()).doesNotContainKey(HV3);
    }
}
