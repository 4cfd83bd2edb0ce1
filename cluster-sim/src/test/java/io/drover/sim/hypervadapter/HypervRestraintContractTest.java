package io.drover.sim.hypervadapter;

import io.drover.hypervisor.Restraint;
import io.drover.hypervisor.RestraintContract;
import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.runtime.watchdog.PortRestraint;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.VmTemplate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class HypervRestraintContractTest extends RestraintContract.WithIdentifiers {
    @TempDir
    private Path folder;

    private TwoHosts site;

    @BeforeEach
    void begin() throws IOException {
        site = TwoHosts.fast(folder);
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Override
    protected Guest start(VmId name) {
        String guid = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
        EmulatedHost host = site.hosts.host("HV1");
        host.startNow(host.create(new VmTemplate(
                guid,
                name.value(),
                TwoHosts.MEMORY_MIB,
                1,
                EmulatedHosts.SHARE + "\\" + guid,
                EmulatedHosts.SWITCH,
                true)));
        return new Guest(
                guid,
                () -> site.one.guests().stream()
                        .filter(guest -> guest.hypervisorId().equals(guid))
                        .map(GuestStatus::state)
                        .findFirst());
    }

    @Override
    protected Restraint restraint() {
        return new PortRestraint(site.over(site.session("HV1"), "HV1").withoutDefinitions(), identifier -> false);
    }
}
