package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmTraits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hyper-V gets the start of a VM back once Drover has let it go, and only for the VM itself. */
class LettingGoTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void actionsAreDisabled() {
        world.hasRegistrations = true;
        world.hypervisorId = "id";
        world.surveyed = Optional.of(
                new Survey(List.of(), HostAbilities.UNKNOWN, false, Map.of("id", Set.of(BootChange.ACTIONS))));
    }

    private boolean isRestoredSoon() {
        world.pass(Duration.ofSeconds(30));
        return world.story.stream().anyMatch(line -> line.endsWith("restored the actions of " + VM));
    }

    @Test
    void aHighlyAvailableVmKeepsThemUntilItIsRemoved() {
        world.runsHere(VM);
        assertThat(isRestoredSoon()).isFalse();

        world.removed(VM);
        assertThat(isRestoredSoon()).isTrue();
    }

    @Test
    void aRoleIsLeftToItsWindowsCluster() {
        GuestStatus guest = new GuestStatus(VM, GuestState.RUNNING, 1, false, "", "id", "vm.vmcx", false);
        HostedVm role =
                HostedVm.of(guest).withTraits(new VmTraits("HV1", 1, List.of(MobilityLimit.ROLE), List.of(), 0));
        world.surveyed = Optional.of(
                new Survey(List.of(role), HostAbilities.UNKNOWN, false, Map.of("id", Set.of(BootChange.ACTIONS))));
        world.guests.put(VM, GuestState.RUNNING);
        world.started();

        assertThat(isRestoredSoon()).isFalse();
    }

    @Test
    void aRecordThatIsMissingInSafeModeMeansNothing() {
        world.settings = world.settings.withFailover(world.settings.failover().inSafeMode("lost"));
        world.guests.put(VM, GuestState.RUNNING);
        world.started();

        assertThat(isRestoredSoon()).isFalse();
    }

    @Test
    void aGuestWithoutARecordStaysOffUnlessItRuns() {
        world.guests.put(VM, GuestState.OFF);
        world.started();
        assertThat(isRestoredSoon()).isFalse();

        world.guests.put(VM, GuestState.RUNNING);
        assertThat(isRestoredSoon()).isTrue();
    }

    @Test
    void aVmThatWasRemovedWhileItsHostWasOffGetsThemBack() {
        world.clustered = ProtectedGuests.NONE.with(VM, ProtectedGuests.Entry.BY_NAME);
        world.guests.put(VM, GuestState.OFF);
        world.started();

        assertThat(isRestoredSoon()).isTrue();
    }
}
