package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import io.drover.runtime.watchdog.PortRestraint;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guests that lose their heartbeat or their storage. */
@Tag("integration")
class AilingGuestTest extends EstateFixture {
    private Vitals vitalsAfterASurvey() {
        var _ = surveyed(site.one);
        return polled(site.one).vitals();
    }

    @Test
    void aGuestThatHangsIsSilentUntilItWritesAgain() {
        running();
        site.hosts.misbehave("HV1", Misbehaviour.HEARTBEAT_LOST, true);
        site.hosts.misbehave("HV1", Misbehaviour.GUESTS_HANG, true);
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> vitalsAfterASurvey() == Vitals.SILENT);

        site.hosts.misbehave("HV1", Misbehaviour.GUESTS_HANG, false);
        await().atMost(LIMIT).until(() -> vitalsAfterASurvey() == Vitals.UNKNOWN);
    }

    @Test
    void aGuestIsNoLongerSilentWhenTheHostLosesItsCounters() {
        running();
        site.hosts.misbehave("HV1", Misbehaviour.GUESTS_HANG, true);
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> vitalsAfterASurvey() == Vitals.SILENT);

        site.hosts.misbehave("HV1", Misbehaviour.NO_DISK_COUNTERS, true);

        assertThat(vitalsAfterASurvey()).isEqualTo(Vitals.DOUBTFUL);
    }

    @Test
    void aGuestWithAHeartbeatIsNotStalledByADefinitionThatIsOutOfReach() {
        running();
        await().atMost(LIMIT).until(() -> polled(site.one).vitals() == Vitals.BEATING);

        site.hosts.misbehave("HV1", Misbehaviour.STORAGE_GONE, true);

        assertThat(polled(site.one).vitals()).isEqualTo(Vitals.BEATING);
    }

    @Test
    void theWatchdogCountsAStalledGuestAsPausedAndDoesNotSaveIt() {
        Vm vm = running();
        VmSpec spec = recorded();
        new OtherHands(hv1, vm).stallStorage();
        PortRestraint watchdog = new PortRestraint(site.one, identifier -> false);

        assertThat(watchdog.guests(ProtectedGuests.named(spec.id())).get(spec.id()))
                .isCompletedWithValue(false);
        assertThatThrownBy(() -> watchdog.save(spec.id())).hasMessageContaining("while its storage fails");
        assertThat(polled(site.one).state()).isEqualTo(GuestState.PAUSED);
    }

    @Test
    void aStalledVmStartsElsewhereOnceItsDiskCanBeOpenedThere() {
        Vm vm = running();
        VmSpec spec = recorded();
        DiskSpec disk = spec.disks().get(0);
        assertThat(site.two.access(disk)).isEqualTo(DiskAccess.IN_USE);

        new OtherHands(hv1, vm).stallStorage();
        assertThat(site.one.access(disk)).isEqualTo(DiskAccess.MISSING);
        await().atMost(LIMIT).until(() -> site.two.access(disk) == DiskAccess.READ);
        site.one.stop(spec.id(), Duration.ZERO);
        assertThatThrownBy(() -> site.one.migration().isHeld(spec))
                .as("its registration may still be the only one")
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        e -> assertThat(e.kind()).isEqualTo(HypervisorException.Kind.STORAGE_AWAY));
        site.two.start(spec);

        assertThat(polled(site.two).state()).isEqualTo(GuestState.RUNNING);
    }
}
