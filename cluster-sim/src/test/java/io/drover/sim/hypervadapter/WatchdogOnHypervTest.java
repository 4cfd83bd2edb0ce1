package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.wsman.WsmanSession;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.runtime.watchdog.PortRestraint;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watchdog process's way to the guests of a Hyper-V host. */
@Tag("integration")
class WatchdogOnHypervTest {
    private static final int VMS = 3;
    private static final ProtectedGuests LISTED =
            ProtectedGuests.named(new VmId("vm01"), new VmId("vm02"), new VmId("vm03"));

    @TempDir
    Path folder;

    @Test
    void oneListingIsEnoughToPauseOrTurnOffAllGuests() throws Exception {
        EmulatedHostsSettings settings =
                EmulatedHostsSettings.usual(folder.resolve("hosts")).of(1, VMS).faster(10);
        try (EmulatedHosts hosts = EmulatedHosts.start(settings)) {
            WatchedSession session = new WatchedSession(WsmanSession.of(Emulated.settings(hosts, "HV1")));
            try (PortRestraint restraint = new PortRestraint(
                    Emulated.over(hosts, session, "HV1", Map.of()).withoutDefinitions(), identifier -> false)) {
                Set<VmId> guests = restraint.guests(LISTED).keySet();
                assertThat(guests).hasSize(VMS);
                assertThat(session.asked()).containsExactly("GetSummaryInformation");

                guests.forEach(vm -> restraint.hold(vm, () -> {}));
                assertThat(session.asked()).isNotEmpty().doesNotContain("GetSummaryInformation");
                assertThat(restraint.guests(LISTED).values())
                        .allSatisfy(executes -> assertThat(
                                        executes.toCompletableFuture().join())
                                .isFalse());
                assertThat(session.asked()).contains("GetSummaryInformation");
                guests.forEach(vm -> restraint.turnOff(vm, true, () -> true));
                assertThat(session.asked()).isNotEmpty().doesNotContain("GetSummaryInformation");

                assertThat(restraint.guests(LISTED)).isEmpty();
            }
        }
    }
}
