package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmTraits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hyper-V gets the start of a VM back once Drover has let it go, and only for the VM itself. */
class LettingGoTest {
    private static final VmId VM = NodeWorld.vm(1);

    private static final BootValues OWN = new BootValues(4, 3, Optional.empty());
    private static final BootValues DISABLED =
            new BootValues(BootValues.NOTHING, BootValues.NOTHING, Optional.of(Duration.ZERO));
    private static final AutomaticSettings NOTED = new AutomaticSettings(DISABLED, OWN, false);

    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void actionsAreDisabled() {
        world.hasRegistrations = true;
        world.hypervisorId = "id";
        world.surveyed = Optional.of(new Survey(List.of(), HostAbilities.UNKNOWN, false, Map.of("id", NOTED)));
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

    private void isSurveyedAs(AutomaticSettings settings) {
        world.surveyed = Optional.of(new Survey(List.of(), HostAbilities.UNKNOWN, false, Map.of("id", settings)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacedNotesAreWrittenAgainFromTheRecord(boolean isRemovedAtOnce) {
        isSurveyedAs(new AutomaticSettings(OWN, BootValues.NONE, false));
        world.runsHere(VM);
        world.pass(Duration.ofSeconds(30));
        assertThat(world.record(VM).own().former()).isEqualTo(OWN);

        // No survey has seen the notes that Drover wrote.
        isSurveyedAs(new AutomaticSettings(DISABLED, BootValues.NONE, false));
        if (isRemovedAtOnce) {
            world.removed(VM);
        }
        world.pass(Duration.ofMinutes(1));

        assertThat(world.story).anyMatch(line -> line.endsWith("noted " + OWN + " of " + VM));
    }

    @Test
    void anActionThatAPersonDisablesIsNotTakenForDrovers() {
        isSurveyedAs(new AutomaticSettings(OWN, BootValues.NONE, false));
        world.started();
        VmRecord added = world.added(VM);
        world.change(added.withSpec(added.spec().withProtectionLevel(ProtectionLevel.MOVED))
                .assignedTo(NodeWorld.SELF));
        world.pass(Duration.ofSeconds(30));

        isSurveyedAs(new AutomaticSettings(DISABLED, BootValues.NONE, false));
        world.pass(Duration.ofMinutes(2));

        assertThat(world.record(VM).own().former()).isEqualTo(BootValues.NONE);
        assertThat(world.story).noneMatch(line -> line.contains("noted "));
    }

    @Test
    void aRoleIsLeftToItsWindowsCluster() {
        GuestStatus guest = new GuestStatus(VM, GuestState.RUNNING, 1, false, "", "id", "vm.vmcx", false);
        HostedVm role =
                HostedVm.of(guest).withTraits(new VmTraits("HV1", 1, List.of(MobilityLimit.ROLE), List.of(), 0));
        world.surveyed = Optional.of(new Survey(List.of(role), HostAbilities.UNKNOWN, false, Map.of("id", NOTED)));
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
