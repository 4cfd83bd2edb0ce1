package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The part of {@link HypervisorContract} about checking and refusing migrations. */
public abstract class MigrationRefusalContract extends GuestLifecycleContract {

    @Test
    void nobodyListeningLeavesTheGuestAtTheSource() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        incoming.discard();
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertThat(outcome(told).reason()).isNotEmpty();
        assertStillRunning(A);
    }

    @Test
    void moveThatIsOnlyThoughtOfHasNoObjectionAndLeavesNothing() {
        started();
        Reception reception = host(B).migration().examine(vm(VM), StoragePlan.NONE);
        assertThat(reception.objections()).isEmpty();
        assertThat(reception.endpoint()).isNotEmpty();
        assertThat(host(A).migration().check(vm(VM), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, SOON))
                .isEmpty();
        assertThat(host(B).guests()).isEmpty();
        assertThat(host(B).load().memoryFree()).isEqualTo(host(B).facts().memory());
        assertThat(host(A).guests().get(0).isSending()).isFalse();
        assertStillRunning(A);
    }

    @Test
    void objectionsSayWhatKeepsAGuestFromComingAndFromGoing() {
        VmSpec large = VmSpec.of(new VmId("large"), host(B).facts().memory() + (1L << 20));
        assertThat(problems(host(B).migration().examine(large, StoragePlan.NONE).objections()))
                .containsExactly("NO_RESOURCES");
        Reception reception = host(B).migration().examine(vm(VM), StoragePlan.NONE);
        assertThat(problems(host(A).migration()
                        .check(vm(VM), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, SOON)))
                .containsExactly("NOT_FOUND");
        started();
        assertThat(problems(
                        host(A).migration().examine(vm(VM), StoragePlan.NONE).objections()))
                .containsExactly("ALREADY_THERE");
    }

    private static List<String> problems(List<Finding<String>> objections) {
        assertThat(objections).allSatisfy(each -> {
            assertThat(each.effect()).isEqualTo(Finding.Effect.DEFEATS);
            assertThat(each.text()).isNotBlank();
            assertThat(each.remedy()).isNotBlank();
        });
        return objections.stream().map(Finding::kind).toList();
    }

    @Test
    void endpointThatIsNoneIsRefused() {
        started();
        for (String endpoint : List.of("", "exec:touch /tmp/x", "unix:/tmp/x", "127.0.0.1:1;x", "somewhere")) {
            assertRefused(Kind.REFUSED, () -> host(A).migration().send(VM, endpoint, at(0), new SendRecord()));
        }
        assertStillRunning(A);
    }

    @Test
    void copyThatIsHereAlreadyIsNotReceivedAgain() {
        started();
        assertRefused(Kind.REFUSED, () -> host(A).migration().receive(vm(VM)));
        host(B).migration().receive(vm(VM));
        assertRefused(Kind.REFUSED, () -> host(B).migration().receive(vm(VM)));
    }

    @Test
    void guestThatIsBeingSentIsNotSentAgainNorSaved() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        assertRefused(
                Kind.REFUSED, () -> host(A).migration().send(VM, incoming.endpoint(), at(SLOW), new SendRecord()));
        assertRefused(Kind.REFUSED, () -> host(A).control(VM, GuestControl.SAVE));
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        assertStillRunning(A);
        assertThat(told.outcomesTold()).isZero();
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
    }
}
