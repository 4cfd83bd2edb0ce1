package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A VM that fails over keeps its definition where it was, on hosts that would copy it to a folder of their own. */
@Tag("integration")
class InPlaceTest {
    private static final String PLACE = EmulatedHosts.SHARE + "\\web";
    private static final String FILE = "\\Virtual Machines\\" + GUID + ".vmcx";
    private static final String DEFAULT_FOLDER = "C:\\ProgramData\\Microsoft\\Windows\\Hyper-V";

    @TempDir
    Path folder;

    private TwoHosts site;

    @BeforeEach
    void hostDies() throws IOException {
        site = TwoHosts.fast(folder);
        site.hosts.misbehave("HV2", Misbehaviour.IMPORT_COPIES_DEFINITION, true);
        site.runningVmIn(PLACE);
        site.hosts.powerOff("HV1");
    }

    @AfterEach
    void end() {
        site.close();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    @Test
    void allFoldersAreThoseOfItsFilesAndNothingIsCopied() {
        site.two.start(spec());

        CimInstance settings = settings("HV2");
        assertThat(settings.text("ConfigurationDataRoot")).contains(PLACE);
        assertThat(settings.text("SnapshotDataRoot")).contains(PLACE);
        assertThat(settings.text("SwapFileDataRoot")).contains(PLACE);
        assertThat(site.has("HV2", DEFAULT_FOLDER + FILE)).isFalse();
        assertThat(state(site.two)).contains(GuestState.RUNNING);
        assertThat(site.two.guests())
                .filteredOn(guest -> guest.vm().equals(VM))
                .extracting(GuestStatus::definition)
                .containsExactly(PLACE + FILE);
    }

    @Test
    void hostThatDoesNotKeepTheFoldersDoesNotGetTheVm() {
        site.hosts.misbehave("HV2", Misbehaviour.ACCEPT_AND_IGNORE_WRITES, true);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.two.start(spec()))
                .withMessageContaining(DEFAULT_FOLDER)
                .withMessageContaining(PLACE + FILE);
        assertThat(state(site.two)).isEmpty();
        assertThat(site.has("HV2", DEFAULT_FOLDER + FILE)).isFalse();

        site.hosts.misbehave("HV2", Misbehaviour.ACCEPT_AND_IGNORE_WRITES, false);
        site.two.start(spec());
        assertThat(state(site.two)).contains(GuestState.RUNNING);
    }

    private CimInstance settings(String host) {
        try (CimSession session = site.session(host)) {
            return session.get(
                    CimReference.of(
                            CimNamespace.VIRTUALIZATION.cimClass("Msvm_VirtualSystemSettingData"),
                            "InstanceID",
                            "Microsoft:" + GUID),
                    Duration.ofSeconds(10));
        }
    }

    /** Each failover needs a host without a stale registration of the VM. */
    @Test
    void definitionStaysOnTheShareThroughThreeFailoversAndRestarts() throws IOException {
        Path more = folder.resolve("four");
        try (EmulatedHosts hosts =
                EmulatedHosts.start(EmulatedHostsSettings.usual(more).of(4, 1).faster(10))) {
            VmTemplate first = EmulatedHosts.spec(1);
            String definition = first.folder() + "\\Virtual Machines\\" + first.id() + ".vmcx";
            VmSpec vm = Emulated.spec(new VmId(first.name()), first.memoryMib() << 20, first.id());
            for (int next = 2; next <= 4; next++) {
                hosts.hostNames().forEach(hosts::powerOff);
                String survivor = "HV" + next;
                hosts.powerOn(survivor);
                hosts.misbehave(survivor, Misbehaviour.IMPORT_COPIES_DEFINITION, true);
                try (HypervHypervisor host = Emulated.adapter(hosts, survivor, more)) {
                    host.start(vm);
                    for (String other : hosts.hostNames()) {
                        if (!other.equals(survivor)) {
                            hosts.powerOn(other);
                        }
                    }
                    assertThat(host.guests())
                            .extracting(GuestStatus::state, GuestStatus::definition)
                            .containsExactly(tuple(GuestState.RUNNING, definition));
                }
            }
            assertThat(hosts.truth().doubles()).isEmpty();
        }
    }
}
