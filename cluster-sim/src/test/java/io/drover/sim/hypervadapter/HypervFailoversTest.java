package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.event.Grounds;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hypervadapter.FailoverSite.Agent;
import io.drover.sim.hypervadapter.FailoverSite.Guest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter takes a VM into a folder of its own, and its old host removes the registration. */
class HypervFailoversTest {
    private FailoverSite site;
    private EmulatedHosts hosts;
    private Guest vm;

    @BeforeEach
    void run(@TempDir Path folder) throws IOException {
        site = new FailoverSite(folder);
        hosts = site.hosts;
        vm = site.run("db");
        vm.agent("HV1").poll();
    }

    @AfterEach
    void close() {
        site.close();
    }

    /** One host dies, the other takes the VM over, and the first returns. */
    private void failOver(String from, String to) throws IOException {
        hosts.powerOff(from);
        vm.generation++;
        vm.agent(to).bringUp();
        hosts.powerOn(from);
    }

    private List<String> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(hosts.resolve("HV1", EmulatedHosts.SHARE))) {
            return all.map(Path::toString).filter(file -> file.endsWith(ending)).toList();
        }
    }

    private void runsWithoutLoss(String host) {
        assertThat(vm.on(host).map(Vm::state)).contains(EnabledState.RUNNING);
        assertThat(hosts.losses()).isEmpty();
        assertThat(hosts.truth().doubles()).isEmpty();
    }

    @Test
    void hostsDieInTurnAndLeftoversDoNotPileUp() throws IOException {
        for (int round = 0; round < 6; round++) {
            String from = round % 2 == 0 ? "HV1" : "HV2";
            String to = round % 2 == 0 ? "HV2" : "HV1";
            failOver(from, to);
            vm.agent(from).retire();
            vm.agent(to).tidy();

            assertThat(vm.on(from)).isEmpty();
            runsWithoutLoss(to);
        }
        assertThat(files(".vmcx")).hasSize(1);
        assertThat(files(".vmcx.retired")).hasSize(2);

        site.ahead = Duration.ofDays(8);
        vm.agent("HV1").tidy();

        assertThat(files(".retired")).isEmpty();
        assertThat(site.acts).containsOnly(Grounds.REGISTRATION_RETIRED, Grounds.DEFINITION_REPLACED);
    }

    @Test
    void aVmThatIsOnlyPausedIsNotTakenAndOneThatIsSavedKeepsItsMemory() {
        Agent old = vm.agent("HV1");
        Agent next = vm.agent("HV2");
        old.adapter.control(vm.spec.id(), GuestControl.PAUSE);
        assertThatThrownBy(next::copy)
                .isInstanceOfSatisfying(
                        HypervisorException.class, e -> assertThat(e.kind()).isEqualTo(Kind.STORAGE_LOCKED));

        old.adapter.control(vm.spec.id(), GuestControl.SAVE);
        next.bringUp();
        old.poll();
        assertThatThrownBy(() -> old.adapter.control(vm.spec.id(), GuestControl.RESTORE))
                .hasMessageContaining("has been replaced");
        old.retire();

        assertThat(vm.on("HV1")).isEmpty();
        runsWithoutLoss("HV2");
        assertThat(hosts.truth().restarts(vm.spec.hypervisorId())).isZero();
    }

    @Test
    void aLivingHostGetsItsTimeToHandTheVmOver() {
        vm.agent("HV1").adapter.stop(vm.spec.id(), Duration.ZERO);

        assertThatThrownBy(() -> vm.agent("HV2").management().copyDefinition(new DefinitionImport(vm.spec, 2, true)))
                .hasMessageContaining("another host has it open");
    }

    @Test
    void aCheckpointKeepsTheRegistrationUnlessTheHostIsTested() throws IOException {
        vm.hands("HV1").checkpoint();
        failOver("HV1", "HV2");
        vm.agent("HV2").tidy();

        assertThatThrownBy(vm.agent("HV1")::retire).hasMessageContainingAll("could merge", ".avhdx");

        site.tested = TestedAbility.PASSED_WITH_CHECKPOINTS;
        vm.agent("HV1").retire();
        assertThat(vm.on("HV1")).isEmpty();
        runsWithoutLoss("HV2");
    }

    @Test
    void aLivingHostThatIsTestedLetsGoOfItsDefinitionOnceItIsIdle() {
        site.tested = TestedAbility.PASSED_WITH_CHECKPOINTS;
        Guest other = site.run("web");
        vm.hands("HV1").checkpoint();
        Agent old = vm.agent("HV1");
        old.adapter.stop(vm.spec.id(), Duration.ZERO);
        vm.agent("HV2").bringUp();
        assertThatThrownBy(old::retire).hasMessageContaining("could merge");

        other.agent("HV1").adapter.stop(other.spec.id(), Duration.ZERO);
        old.retire();

        assertThat(vm.on("HV1")).isEmpty();
        other.agent("HV1").bringUp();
        runsWithoutLoss("HV2");
    }

    @Test
    void aVmThatIsDownIsWorthARestartOfTheServiceButABackupIsNotInterrupted() {
        site.tested = TestedAbility.PASSED_WITH_CHECKPOINTS;
        Guest other = site.run("web");
        vm.hands("HV1").checkpoint();
        Agent old = vm.agent("HV1");
        old.adapter.stop(vm.spec.id(), Duration.ZERO);
        vm.agent("HV2").bringUp();
        hosts.powerOff("HV2");
        assertThatThrownBy(() -> old.retire(RemovalUrgency.HOST_NEEDED)).hasMessageContaining("could merge");
        Backups backup = new Backups(hosts.host("HV1"), other.on("HV1").orElseThrow());
        backup.goTo(Backups.Step.READ);
        assertThatThrownBy(() -> old.retire(RemovalUrgency.VM_DOWN)).hasMessageContaining("could merge");

        backup.goTo(Backups.Step.DONE);
        await().ignoreExceptions().untilAsserted(() -> old.retire(RemovalUrgency.VM_DOWN));
        old.bringUp();

        runsWithoutLoss("HV1");
        assertThat(other.agent("HV1").poll().map(GuestStatus::state)).contains(GuestState.RUNNING);
    }

    @Test
    void aVmWithACheckpointStartsOnAHostThatHoldsDefinitionsExclusively() throws IOException {
        hosts.misbehave("HV2", Misbehaviour.DEFINITION_EXCLUSIVE, true);
        vm.hands("HV1").checkpoint();

        failOver("HV1", "HV2");

        runsWithoutLoss("HV2");
    }

    @Test
    void aCarelessRemovalIsNoticed() throws IOException {
        hosts.misbehave("HV1", Misbehaviour.CRITICAL_REMOVAL_MERGES, true);
        vm.hands("HV1").checkpoint();
        failOver("HV1", "HV2");
        vm.agent("HV2").adapter.stop(vm.spec.id(), Duration.ZERO);

        site.tested = TestedAbility.PASSED_WITH_CHECKPOINTS;
        vm.agent("HV1").retire();

        await().until(() -> !hosts.losses().isEmpty());
    }

    @Test
    void theCheckpointOfABrokenBackupIsMergedAndThatOfAPersonIsNot() throws IOException {
        Guest other = site.run("web");
        other.hands("HV1").checkpoint();
        new Backups(hosts.host("HV1"), vm.on("HV1").orElseThrow()).goTo(Backups.Step.READ);
        hosts.powerOff("HV1");
        for (Guest each : List.of(vm, other)) {
            each.agent("HV2").bringUp();
            each.agent("HV2").tidy();
        }
        hosts.powerOn("HV1");

        await().untilAsserted(() ->
                assertThat(files(".avhdx")).singleElement().asString().contains("web"));
        vm.agent("HV1").retire();

        assertThat(site.acts).containsExactly(Grounds.BACKUP_BROKEN_OFF, Grounds.REGISTRATION_RETIRED);
        runsWithoutLoss("HV2");
    }

    @Test
    void onlyItsOwnCheckpointsLeaveAFolderThatVmsShare() throws IOException {
        VmTemplate usual = EmulatedHosts.spec("web");
        site.run(new VmTemplate(
                        usual.id(), "web", 1024, 1, EmulatedHosts.spec("db").folder(), "", true))
                .hands("HV1")
                .checkpoint();
        vm.hands("HV1").checkpoint();

        failOver("HV1", "HV2");

        assertThat(files(".vmcx").stream().filter(file -> file.matches(".*/drover/.*/Snapshots/.*")))
                .hasSize(1);
        runsWithoutLoss("HV2");
    }

    @Test
    void aRestoredRecordLeadsToTheLatestDefinition() throws IOException {
        VmSpec backup = vm.spec;
        failOver("HV1", "HV2");
        vm.agent("HV1").retire();
        vm.spec = backup;

        failOver("HV2", "HV1");

        assertThat(DefinitionPath.of(vm.spec.definition()).orElseThrow().number())
                .isEqualTo(2);
        runsWithoutLoss("HV1");
    }

    @Test
    void aRegistrationWhoseFilesSomebodyHasRestoredStays() throws IOException {
        failOver("HV1", "HV2");
        for (String file : files(".retired")) {
            Files.copy(Path.of(file), Path.of(file.replace(".retired", "")));
        }

        assertThatThrownBy(vm.agent("HV1")::retire).hasMessageContaining("restored");
    }

    @Test
    void nothingIsRemovedWithoutTheShare() throws IOException {
        failOver("HV1", "HV2");
        hosts.misbehave("HV1", Misbehaviour.STORAGE_GONE, true);

        assertThatThrownBy(vm.agent("HV1")::retire).hasMessageContaining("the share cannot be reached");
        assertThat(vm.on("HV1")).isPresent();
    }

    @Test
    void withoutRightsTheVmIsImportedInPlaceAndItsOwnerSeparatesItLater() throws IOException {
        ShareFiles denied = (ShareFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareFiles.class}, (proxy, method, arguments) -> {
                    throw new AccessDeniedException(arguments[0].toString());
                });
        String original = vm.spec.definition();
        hosts.powerOff("HV1");
        Agent weak = vm.agent("HV2", UnaryOperator.identity(), files -> denied);
        assertThat(weak.copy().whyInPlace()).contains("may not use");
        weak.bringUp();
        weak.tidy();
        hosts.powerOn("HV1");
        assertThat(vm.spec.definition()).isEqualTo(original);

        Agent owner = vm.agent("HV2");
        owner.management().separate(vm.spec, 2);
        vm.spec = vm.spec.withDefinition(owner.poll().orElseThrow().definition());
        vm.agent("HV1").retire();

        assertThat(DefinitionPath.isEarlier(original, vm.spec.definition())).isTrue();
        assertThat(vm.on("HV1")).isEmpty();
        runsWithoutLoss("HV2");
    }

    @Test
    void aHostThatNamesNoDefinitionRetiresWhatItsAgentRemembers() throws IOException {
        hosts.misbehave("HV1", Misbehaviour.MISSING_DEFINITION_PATHLESS, true);
        failOver("HV1", "HV2");

        vm.agent("HV1").retire();

        assertThat(vm.on("HV1")).isEmpty();
    }

    @Test
    void aRemovalWithoutAnAnswerBarsItsHostAcrossARestart() throws IOException {
        failOver("HV1", "HV2");
        Agent agent = vm.agent(
                "HV1",
                session -> {
                    HookedSession hooked = new HookedSession(session);
                    hooked.around(
                            "DestroySystem",
                            () -> hosts.misbehave("HV1", Misbehaviour.ANSWERS_LOST, true),
                            () -> hosts.misbehave("HV1", Misbehaviour.ANSWERS_LOST, false));
                    return hooked;
                },
                UnaryOperator.identity());
        await().ignoreException(HypervisorException.class).untilAsserted(agent::retire);
        await().until(() -> vm.on("HV1").isEmpty());

        Agent next = vm.agent("HV1");
        assertThat(next.poll().map(GuestStatus::state)).contains(GuestState.OFF);
        assertThatThrownBy(() -> next.adapter.start(vm.spec)).hasMessageContaining("may still be under way");

        site.ahead = Duration.ofMinutes(3);
        assertThat(next.poll()).isEmpty();
    }

    @Test
    void aVmWhoseGuestStateStaysBehindIsNotStartedAndKeepsItsOldRegistration() throws IOException {
        hosts.misbehave("HV2", Misbehaviour.GUEST_STATE_KEEPS_PATH, true);
        hosts.powerOff("HV1");

        assertThatThrownBy(vm.agent("HV2")::bringUp).hasMessageContaining("GuestStateDataRoot");

        hosts.powerOn("HV1");
        assertThatThrownBy(() -> vm.agent("HV1").retire(RemovalUrgency.HOST_NEEDED))
                .hasMessageContaining("cannot start");
        assertThat(vm.on("HV1")).isPresent();
    }
}
