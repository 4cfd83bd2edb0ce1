package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.NextFailures;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a host is asked when it starts a VM from the copy of a failover. */
@Tag("integration")
class FailoverCallsTest {
    private static final String PLACE = EmulatedHosts.SHARE + "\\web";
    private static final String DEFINITION = PLACE + "\\Virtual Machines\\" + GUID + ".vmcx";

    @TempDir
    Path folder;

    private TwoHosts site;
    private Vm original;
    private WatchedSession session;
    private HypervHypervisor host;

    @BeforeEach
    void vmRunsInTheCluster() throws IOException {
        site = TwoHosts.fast(folder);
        original = site.vmIn(PLACE);
        site.one.start(TwoHosts.spec());
        session = new WatchedSession(WsmanSession.of(Emulated.settings(site.hosts, "HV2")));
        host = adapter(session);
    }

    /** A start moves the memory file, so the adapter needs the share. */
    private HypervHypervisor adapter(CimSession calls) {
        FailoverParts parts = new FailoverParts(
                new Mounts(site.hosts.mounts("HV2")),
                EmulatedShares.of(site.hosts, "HV2"),
                new KnownRegistrations(Optional.empty(), site.hosts::now),
                vm -> TestedAbility.UNTESTED,
                site.hosts::now,
                site.hosts.timer(),
                Optional.empty());
        return Emulated.adapter(calls, "HV2", parts);
    }

    @AfterEach
    void end() {
        host.close();
        site.close();
    }

    /** Lets the VM's host die, and returns the VM with the copy that the other host makes. */
    private VmSpec copied() {
        return copied(TwoHosts.spec().knownAs(GUID, DEFINITION));
    }

    private VmSpec copied(VmSpec vm) {
        site.hosts.powerOff("HV1");
        FailoverParts parts = FailoverParts.of(new Mounts(site.hosts.mounts("HV2")), Optional.empty());
        try (HypervHypervisor copier = HypervHypervisor.of(Emulated.config(site.hosts, "HV2", folder), parts)) {
            DefinitionImport.Result copy =
                    copier.management().orElseThrow().copyDefinition(new DefinitionImport(vm, 2, false));
            assertThat(copy.whyInPlace()).isEmpty();
            return vm.withDefinition(copy.definition());
        }
    }

    /** Leaves out the looks at jobs, whose number depends on how long those take. */
    private List<String> asked() {
        return session.asked().stream()
                .filter(call -> !call.equals("Msvm_ConcreteJob"))
                .toList();
    }

    private static List<String> methods(List<String> calls) {
        return calls.stream()
                .filter(call -> !call.startsWith("SELECT ") && !call.startsWith("Msvm_"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 210})
    void failoverMakesTheSameFewCallsHoweverManyVmsTheHostHas(int others) {
        for (int number = 1; number <= others; number++) {
            var _ = site.hosts.host("HV2").create(EmulatedHosts.spec(number));
        }

        host.start(copied());

        List<String> calls = asked();
        assertThat(methods(calls))
                .containsExactly(
                        "ImportSystemDefinition",
                        "ModifySystemSettings",
                        "ModifyResourceSettings",
                        "RealizePlannedSystem",
                        "RequestStateChange");
        assertThat(calls).hasSize(20);
        assertThat(calls)
                .as("the queries that are not about this VM alone")
                .filteredOn(call -> call.startsWith("SELECT ") && !call.contains(GUID))
                .containsExactlyInAnyOrder(
                        "SELECT * FROM Msvm_NumaNode",
                        "SELECT * FROM Msvm_VirtualEthernetSwitch",
                        "SELECT * FROM Msvm_VirtualSystemManagementService",
                        "SELECT * FROM Msvm_VirtualSystemManagementServiceSettingData");
        assertThat(state(host)).contains(GuestState.RUNNING);
    }

    @Test
    void vmsOfABatchTakeAtMostThirtyCallsWithThePollsOfTheirJobs(@TempDir Path other) throws IOException {
        end();
        // The number of polls depends on the jobs' real lengths.
        site = new TwoHosts(other, EmulatedHostsSettings.usual(other).of(2, 0));
        session = new WatchedSession(WsmanSession.of(Emulated.settings(site.hosts, "HV2")));
        host = adapter(session);
        List<VmSpec> batch =
                Stream.of(1, 2, 3, 4, 5).map(this::runningOnFirstHost).toList();
        List<VmSpec> copies = batch.stream().map(this::copied).toList();
        host.start(copies.get(0));
        assertThat(session.asked()).contains("Msvm_ConcreteJob");

        copies.stream()
                .skip(1)
                .map(vm -> CompletableFuture.runAsync(() -> host.start(vm), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        List<String> calls = session.asked();
        assertThat(calls).hasSizeLessThanOrEqualTo(4 * 30);
        assertThat(calls)
                .filteredOn(call -> call.endsWith("Msvm_VirtualEthernetSwitch"))
                .hasSizeLessThan(4);
        assertThat(calls)
                .as("the checks of free memory, which no VMs may share")
                .filteredOn(call -> call.endsWith("Msvm_NumaNode"))
                .hasSize(4);
    }

    private VmSpec runningOnFirstHost(int number) {
        VmTemplate vm = EmulatedHosts.spec(number);
        var _ = site.hosts.host("HV1").create(vm);
        VmSpec spec = Emulated.spec(new VmId(vm.name()), vm.memoryMib() << 20, vm.id());
        site.one.start(spec);
        return spec.knownAs(vm.id(), vm.folder() + "\\Virtual Machines\\" + vm.id() + ".vmcx");
    }

    @Test
    void preparationMovesTheFilesWithoutACallToTheHost() {
        VmSpec vm = copied();

        host.management().orElseThrow().prepareImport(vm);

        assertThat(asked()).isEmpty();
        assertThat(site.has("HV2", DEFINITION)).isFalse();
        assertThat(site.has("HV2", vm.definition().replace(".vmcx", ".vmrs"))).isTrue();
        host.start(vm);
        assertThat(state(host)).contains(GuestState.RUNNING);
    }

    @Test
    void startThatFindsADiskLockedDoesNotLookForDvdImages() {
        VmSpec vm = copied();
        site.hosts.host("HV2").nextFailures().fail(NextFailures.Work.START, "", 0x80070020L);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> host.start(vm))
                .satisfies(e -> assertThat(e.kind()).isEqualTo(HypervisorException.Kind.STORAGE_LOCKED));

        assertThat(asked().stream().dropWhile(call -> !call.equals("RequestStateChange")))
                .isNotEmpty()
                .noneMatch(call -> call.contains("Msvm_StorageAllocationSettingData"));
    }

    @Test
    void vmWithACheckpointIsValidatedBeforeItIsRealized() {
        synchronized (site.hosts.site().lock()) {
            new OtherHands(site.hosts.host("HV1"), original).checkpoint();
        }

        host.start(copied());

        assertThat(asked()).containsSubsequence("ValidatePlannedSystem", "RealizePlannedSystem");
        assertThat(site.hosts.losses()).isEmpty();
    }

    @Test
    void memoryThatTheHostRefusesIsDiscardedAfterAll() {
        await().until(() -> site.ticks() > 0);
        site.one.control(TwoHosts.VM, GuestControl.SAVE);
        VmSpec vm = copied();
        HookedSession hooked = refusingSavedStates();

        try (HypervHypervisor refusing = adapter(hooked)) {
            refusing.start(vm);
        }

        assertThat(hooked.calls("RealizePlannedSystem")).isEqualTo(2);
        assertThat(state(host)).contains(GuestState.RUNNING);
        await().until(() -> site.hosts.truth().restarts(GUID) == 1);
    }

    @Test
    void savedStateOfAPersonIsKeptForAHostThatCanRestoreIt() {
        await().until(() -> site.ticks() > 0);
        site.one.control(TwoHosts.VM, GuestControl.SAVE);
        VmSpec vm = copied();

        try (HypervHypervisor refusing = adapter(refusingSavedStates())) {
            assertThatExceptionOfType(HypervisorException.class)
                    .isThrownBy(() -> refusing.start(vm, Saver.PERSON, () -> {}))
                    .satisfies(e -> assertThat(e.remedy()).contains("drover vm stop " + vm.id() + " --off"));
        }
        long saved = site.ticks();
        host.start(vm);

        await().until(() -> site.ticks() > saved);
        assertThat(site.hosts.truth().restarts(GUID)).isZero();
    }

    private HookedSession refusingSavedStates() {
        Runnable refuse =
                () -> site.hosts.host("HV2").nextFailures().fail(NextFailures.Work.VALIDATE, "40004", 0xC0370027L);
        HookedSession hooked = site.session("HV2");
        hooked.around("RealizePlannedSystem", refuse, () -> {});
        hooked.around("ValidatePlannedSystem", refuse, () -> {});
        return hooked;
    }

    @Test
    void refusalThatNothingMendsLeavesNoPlannedVm() {
        VmSpec vm = copied();
        site.hosts.host("HV2").nextFailures().fail(NextFailures.Work.REALIZE, "", 0x80070005L);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> host.start(vm))
                .withMessageContaining("cannot realise");

        assertThat(site.hosts.host("HV2").vms()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"VMS_HIDDEN", "SERVICE_ENDED"})
    void hostThatHidesItsVmsIsNotTakenToLackOne(Misbehaviour hiding) {
        VmSpec vm = copied();
        site.hosts.misbehave("HV2", hiding, true);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> host.start(vm))
                .withMessageContaining("its VMs may still be running");

        assertThat(asked()).doesNotContain("ImportSystemDefinition");
    }

    @Test
    void secondStartFindsTheVmThatNoPollHasSeenYet() {
        VmSpec vm = copied();
        host.start(vm);

        host.start(vm);

        assertThat(asked()).containsOnlyOnce("ImportSystemDefinition", "RequestStateChange");
    }
}
