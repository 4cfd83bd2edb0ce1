package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendRecord;
import io.drover.model.vm.GuestState;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations during which a host service or an agent restarts. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
class MovesAcrossRestartsTest extends MisbehavingMovesFixture {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartOfTheSourcesServiceEndsTheMoveAndTheVmStays(boolean isPlannedVmLeft) throws Exception {
        site.hosts.misbehave("HV1", Misbehaviour.PLANNED_VM_LEFT_BEHIND, isPlannedVmLeft);
        site.hosts.network(2, 0);
        LiveMigration.Incoming incoming = receive();
        SendRecord told = send(incoming);
        awaitMoving(told);
        site.hosts.restartService("HV1");

        SendRecord.Outcome outcome = told.await();
        assertThat(outcome.kind()).isEqualTo("stayed");
        assertThat(outcome.reason()).contains("does not know the move any more");
        assertThat(site.hosts.host("HV2").planned(GUID).isPresent()).isEqualTo(isPlannedVmLeft);
        incoming.discard();
        assertThat(site.hosts.host("HV2").planned(GUID)).isEmpty();
        executesOnlyOn("HV1");

        site.hosts.network(1000, 0);
        assertThat(send(receive()).await().kind()).as("the next attempt").isEqualTo("departed");
        executesOnlyOn("HV2");
    }

    @Test
    void restartOfTheTargetsServiceIsSurvived() throws Exception {
        site.hosts.network(2, 0);
        LiveMigration.Incoming incoming = receive();
        SendRecord told = send(incoming);
        awaitMoving(told);
        site.hosts.restartService("HV2");
        assertThat(told.await().kind()).isEqualTo("departed");
        incoming.resume();
        executesOnlyOn("HV2");
    }

    @Test
    void moveOfAnEarlierAgentIsFoundAndEndsByItself() throws Exception {
        site.hosts.network(3, 0);
        LiveMigration.Incoming incoming = receive();
        SendRecord told = send(incoming);
        awaitMoving(told);
        source.close();
        assertThat(told.await().kind()).isEqualTo("unclear");

        source = site.one;
        assertThat(source.guests())
                .singleElement()
                .satisfies(guest -> assertThat(guest.isSending()).isTrue());
        refused(Kind.REFUSED, () -> send(incoming));
        await("that it has left").atMost(SOON).until(() -> state(source).isEmpty());
        incoming.resume();
        assertThat(state(target)).contains(GuestState.RUNNING);
        executesOnlyOn("HV2");
    }

    @Test
    void moveOfAnEarlierAgentCanBeEnded() {
        site.hosts.network(1, 0);
        LiveMigration.Incoming incoming = receive();
        awaitMoving(send(incoming));
        source.close();

        source = site.one;
        source.migration().abandonSending(VM);
        assertThat(source.guests())
                .singleElement()
                .satisfies(guest -> assertThat(guest.isSending()).isFalse());
        incoming.discard();
        assertThat(state(target)).isEmpty();
        executesOnlyOn("HV1");
    }

    @Test
    void moveOfAnEarlierAgentThatCannotBeEndedIsWaitedFor() {
        site.hosts.misbehave("HV1", Misbehaviour.NOT_CANCELLABLE, true);
        LiveMigration.Incoming incoming = receive();
        awaitMoving(send(incoming));
        source.close();

        source = site.one;
        source.migration().abandonSending(VM);
        assertThat(state(source)).isEmpty();
        incoming.resume();
        executesOnlyOn("HV2");
    }

    @Test
    void moveThatSomebodyElseBeganToAnotherHostIsNotTakenForOurs() throws Exception {
        site.hosts.network(3, 0);
        HookedSession late = site.session("HV1");
        try (HypervHypervisor other = site.over(late, "HV1");
                HypervHypervisor third = Emulated.adapter(site.hosts, "HV3", folder)) {
            SendRecord elsewhere = new SendRecord();
            String toThird = third.migration().receive(spec()).endpoint();
            // It begins just after the VM has been looked at and found at rest.
            late.around("GetSummaryInformation", () -> {}, () -> {
                source.migration().send(VM, toThird, USUAL, elsewhere);
                awaitMoving(elsewhere);
            });
            SendRecord told = new SendRecord();
            other.migration().send(VM, receive().endpoint(), USUAL, told);

            assertThat(told.await().kind()).isEqualTo("unclear");
            assertThat(told.await().reason()).contains("its host is still sending it");
            assertThat(elsewhere.await().kind()).isEqualTo("departed");
            executesOnlyOn("HV3");
        }
    }
}
