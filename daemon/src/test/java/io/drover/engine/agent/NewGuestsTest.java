package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmTraits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A guest that appears on a host is news, unless Windows has brought it. */
class NewGuestsTest {
    private final NodeWorld world = new NodeWorld();

    private HostedVm appears(String name, MobilityLimit... limits) {
        GuestStatus guest =
                new GuestStatus(new VmId(name), GuestState.RUNNING, 1, false, "", "id-" + name, name + ".vmcx", false);
        world.namesakes.add(guest);
        return HostedVm.of(guest).withTraits(new VmTraits("HV1", 1, List.of(limits), List.of(), 0));
    }

    @Test
    void aRoleIsNotAnnounced() {
        world.hasRegistrations = true;
        world.runsHere(NodeWorld.vm(1));
        List<HostedVm> vms = List.of(appears("role", MobilityLimit.ROLE), appears("plain"));
        world.pass(Duration.ofSeconds(5));

        world.surveyed = Optional.of(new Survey(vms, HostAbilities.UNKNOWN));
        world.pass(Duration.ofSeconds(40));

        assertThat(world.told.stream()
                        .filter(NodeDecision.Tell.class::isInstance)
                        .map(told -> ((NodeDecision.Tell) told).reason()))
                .filteredOn(reason -> reason.kind() == EventKind.VM_APPEARED)
                .extracting(Reason::subject)
                .containsExactly("plain");
    }
}
