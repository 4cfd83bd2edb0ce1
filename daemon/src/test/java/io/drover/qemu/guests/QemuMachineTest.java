package io.drover.qemu.guests;

import static io.drover.qemu.QemuHosts.TIMEOUT;
import static io.drover.qemu.QemuHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.SendRecord;
import io.drover.model.NodeId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.qemu.QemuHosts;
import io.drover.qemu.QemuHypervisor;
import io.drover.qemu.files.Testimony;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The machines that guests get, and the hosts that cannot give them. */
@Tag("integration")
@Tag("extended")
class QemuMachineTest {
    @TempDir
    private Path folder;

    private QemuHosts hosts;
    private VmSpec basic;

    @BeforeEach
    void makeGuest() throws IOException {
        hosts = new QemuHosts(folder);
        Path disk = Files.write(folder.resolve("disk.img"), new byte[2 << 20]);
        basic = hosts.counting(new DiskSpec(disk.toString(), "raw", 2 << 20, ""));
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private VmSpec with(MachineSpec machine) {
        return VmSpecBuilder.builder(basic).machine(machine).build();
    }

    @ParameterizedTest
    @CsvSource({"pc-i440fx-7.2,virtio", "pc-i440fx-7.2,ide", "pc-q35-7.2,virtio", "pc-q35-7.2,ide"})
    void machineBootsAndMoves(String type, String diskBus) throws Exception {
        VmSpec vm = with(MachineSpec.of(type, "", "", diskBus, List.of()));
        hosts.host("a").start(vm);
        hosts.awaitCounting("a");

        hosts.move(vm, "a", "b", StoragePlan.NONE);

        hosts.awaitCounting("b");

        assertThat(hosts.folder("b").spec()).contains(vm);
    }

    @Test
    void uefiVariablesAreCreatedAndGoWithTheDisks() throws Exception {
        Path variables = folder.resolve("disk.img.efivars");
        VmSpec wanted = VmSpecBuilder.builder(with(MachineSpec.of("", "", "uefi", "", List.of())))
                .memory(128L << 20)
                .bootImage("")
                .disks(List.of(basic.disks().get(0), new DiskSpec(variables.toString(), DiskSpec.UEFI_VARIABLES)))
                .build();
        hosts.host("a").start(wanted);
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(hosts.folder("a").serialLogs().get(0), StandardCharsets.ISO_8859_1)
                        .contains("BdsDxe"));
        VmSpec recorded =
                hosts.host("a").guests().get(0).devices().orElseThrow().applyTo(wanted, false);

        hosts.move(recorded, "a", "b", new StoragePlan(folder.resolve("new").toString(), new TreeMap<>()));

        String stored = Files.readString(folder.resolve("new/disk.img.efivars"), StandardCharsets.ISO_8859_1);
        assertThat(stored.replace("\0", "")).contains("BootOrder");
    }

    static Stream<Arguments> lacks() {
        return Stream.of(
                Arguments.of(MachineSpec.of("pc-q35-99.0", "", "", "", List.of()), "does not know the machine type"),
                Arguments.of(MachineSpec.of("", "Nehalen", "", "", List.of()), "did you mean"),
                Arguments.of(MachineSpec.of("", "Icelake-Server", "", "", List.of()), "the host lacks"),
                Arguments.of(MachineSpec.of("", "", "", "", List.of("52:54:00:00:00:01")), "has no bridge absent0"));
    }

    @ParameterizedTest
    @MethodSource("lacks")
    void hostThatLacksSomethingRefusesBeforeItStartsQemu(MachineSpec machine, String why) {
        VmSpec vm = machine.macAddresses().isEmpty() ? with(machine) : GuestSpecs.onNetwork(with(machine), "absent0");
        QemuHypervisor host = hosts.host("a");

        assertThat(host.migration().examine(vm, StoragePlan.NONE).objections())
                .singleElement()
                .satisfies(objection -> {
                    assertThat(objection.text()).contains(why);
                    assertThat(objection.remedy()).isNotEmpty();
                });
        assertThatThrownBy(() -> host.migration().receive(vm)).hasMessageContaining(why);
        assertThatThrownBy(() -> host.start(vm)).hasMessageContaining(why);
        assertThat(host.guests()).isEmpty();
    }

    @Test
    void guestIsNotSentToAnotherAccelerator() throws Exception {
        VmSpec vm = with(MachineSpec.DEFAULT);
        hosts.host("a").start(vm);
        String endpoint = hosts.host("b").migration().receive(vm).endpoint().replace(";tcg;", ";kvm;");

        assertThatThrownBy(() -> hosts.send("a", endpoint, StoragePlan.NONE, 0))
                .hasMessageContaining("it runs under tcg, and the target uses kvm");
    }

    @Test
    void automaticAcceleratorRunsAGuestWhateverTheHostHas() throws Exception {
        HypervisorConfig.Qemu config = new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve("a"), "auto", "127.0.0.1", Optional.empty());
        try (QemuHypervisor host = new QemuHypervisor(
                config, new NodeId("a"), InstantSource.system(), Optional.empty(), Testimony.DISPOSER)) {
            host.start(with(MachineSpec.DEFAULT));
        }
        hosts.host("a");
        hosts.awaitCounting("a");
    }

    @ParameterizedTest
    @CsvSource({"268435456,268443648", "268431360,268439552", "268443648,268443648"})
    void emulatedMachineNeverHasAMemorySizeThatQemuCorrupts(long memory, long given) {
        VmSpec vm =
                VmSpecBuilder.builder(with(MachineSpec.DEFAULT)).memory(memory).build();

        assertThat(QemuCommandLine.guest("qemu", Accelerator.TCG, vm, hosts.folder("a"), false))
                .contains("size=" + given + "B");
        assertThat(QemuCommandLine.guest("qemu", Accelerator.KVM, vm, hosts.folder("a"), false))
                .contains("size=" + memory + "B");
    }

    @Test
    void basicMachineThatQemuWouldCorruptStandsStillForItsCopy() throws Exception {
        assumeTrue(QemuAbilities.of(hosts.config("a"), folder).major() < 9, "this QEMU does not have the fault");
        VmSpec vm = VmSpecBuilder.builder(basic).bootImage("").build();
        hosts.host("a").start(vm);
        SendRecord told =
                hosts.send("a", hosts.host("b").migration().receive(vm).endpoint(), StoragePlan.NONE, 1024);

        await().atMost(TIMEOUT).until(() -> !told.steps().isEmpty());
        assertThat(told.wasPaused()).isTrue();
        hosts.host("a").migration().abandonSending(VM);
        hosts.host("a").control(VM, GuestControl.RESUME);
        hosts.host("b").forget(VM);
        hosts.move(vm, "a", "b", StoragePlan.NONE);
        assertThat(hosts.host("b").guests()).extracting(GuestStatus::state).containsExactly(GuestState.RUNNING);
    }

    @Test
    void consoleShowsTheGuestUntilItLeaves() throws Exception {
        assertThat(GuestConsole.of(hosts.config("a"), VM)).isEmpty();
        hosts.host("a").start(basic);
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        GuestConsole console = GuestConsole.of(hosts.config("a"), VM).orElseThrow();
        CompletableFuture<Boolean> isStillHere = CompletableFuture.supplyAsync(
                () -> console.attach(InputStream.nullInputStream(), shown, false), Thread::startVirtualThread);

        await().atMost(TIMEOUT).until(() -> shown.size() > 100);
        hosts.host("a").stop(VM, Duration.ZERO);

        assertThat(isStillHere).succeedsWithin(TIMEOUT).isEqualTo(false);
        // QEMU logs a character again if the console was not ready for it.
        assertThat(Files.readAllBytes(hosts.folder("a").serialLogs().get(0))).containsSubsequence(shown.toByteArray());
    }
}
