package io.drover.qemu.moves;

import static io.drover.qemu.QemuHosts.TIMEOUT;
import static io.drover.qemu.QemuHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendRecord;
import io.drover.hypervisor.StorageRecord;
import io.drover.local.guest.GuestDisk;
import io.drover.local.guest.GuestImage;
import io.drover.model.Finding;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.QemuHosts;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.files.DiskFiles;
import io.drover.qemu.files.Testimony;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.guests.QemuRestraint;
import io.drover.qemu.host.HostProgram;
import io.drover.qemu.host.OwnProcess;
import io.drover.qemu.qmp.RunState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks move under a guest that writes its count to them. */
@Tag("integration")
@Tag("extended")
class QemuDiskMoveTest {
    private static final int SIZE = 16 << 20;
    private static final long SLOW = 1 << 20;

    @TempDir
    private Path folder;

    private QemuHosts hosts;
    private VmSpec vm;
    private StoragePlan plan;

    @BeforeEach
    void makeHosts() {
        hosts = new QemuHosts(folder);
        plan = new StoragePlan(folder.resolve("disks/new").toString(), new TreeMap<>());
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    /** The second half of the disk has data, so that there is something to copy. */
    private void start(String format) throws IOException {
        byte[] content = new byte[SIZE];
        Arrays.fill(content, SIZE / 2, SIZE, (byte) 7);
        Path raw = Files.write(folder.resolve("content"), content);
        Path disk = Files.createDirectories(folder.resolve("disks")).resolve("disk");
        run("qemu-img", "convert", "-f", "raw", "-O", format, raw.toString(), disk.toString());
        vm = hosts.counting(new DiskSpec(disk.toString(), format, SIZE, ""));
        hosts.host("a").start(vm);
        hosts.awaitCounting("a");
    }

    private static void run(String... line) {
        HostProgram.run("prepare the test", "", line);
    }

    /** Checks that the guest goes on, that only the recorded file is left, and that it has all that was written. */
    private void assertWhole(String host, VmSpec recorded) throws IOException {
        for (String each : List.of("a", "b")) {
            hosts.host(each).leftovers().forEach(left -> left.settle().accept(Testimony.of(recorded)));
        }
        long counted = hosts.awaitCounting(host);
        hosts.host(host).stop(VM, Duration.ZERO);
        try (Stream<Path> files = Files.walk(folder.resolve("disks"))) {
            assertThat(files.filter(Files::isRegularFile).map(Path::toString))
                    .containsExactly(recorded.disks().get(0).path());
        }
        long step = GuestDisk.TICKS_PER_SECTOR;
        // The guest does not wait for its last write.
        Long[] written =
                LongStream.range(1, counted / step).map(n -> n * step).boxed().toArray(Long[]::new);
        assertThat(countersOn(recorded.disks().get(0))).startsWith(written);
    }

    private List<Long> countersOn(DiskSpec disk) throws IOException {
        Path raw = folder.resolve("result");
        run("qemu-img", "convert", "-f", disk.format(), "-O", "raw", disk.path(), raw.toString());
        byte[] content = Files.readAllBytes(folder.resolve("content"));
        assertThat(Arrays.mismatch(Files.readAllBytes(raw), SIZE / 2, SIZE, content, SIZE / 2, SIZE))
                .as("first difference")
                .isEqualTo(-1);
        return GuestDisk.counters(raw, GuestImage.DISK_SECTORS);
    }

    private StorageRecord.Outcome moveOnHost() throws Exception {
        StorageRecord told = new StorageRecord();
        hosts.host("a").migration().moveStorage(VM, plan, TIMEOUT, told);
        return told.await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "qcow2"})
    void diskGoesToAnotherHostWithItsGuest(String format) throws Exception {
        start(format);
        SendRecord told = hosts.move(vm, "a", "b", plan);

        assertThat(told.await().bytes()).isGreaterThan(SIZE / 2);
        assertThat(told.steps()).extracting(MoveProgress::percent).isSorted();
        assertWhole("b", vm.movedTo(plan));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "qcow2"})
    void diskMovesUnderAGuestThatStays(String format) throws Exception {
        start(format);
        StorageRecord.Outcome outcome = moveOnHost();
        assertThat(outcome.kind()).as("%s", outcome).isEqualTo("moved");

        assertThat(hosts.host("a").guests().get(0).devices().orElseThrow().applyTo(vm, true))
                .isEqualTo(vm.movedTo(plan));
        assertWhole("a", vm.movedTo(plan));
    }

    /** Only now and then does a write of the guest wait at the moment of the switch. */
    @Test
    void aRawDiskMovesAgainAndAgainAndThenToAnotherHost() throws Exception {
        start("raw");
        for (int i = 0; i < 20; i++) {
            plan = new StoragePlan(folder.resolve("disks/" + i).toString(), new TreeMap<>());
            StorageRecord.Outcome outcome = moveOnHost();
            assertThat(outcome.kind()).as("%s", outcome).isEqualTo("moved");
            vm = vm.movedTo(plan);
            hosts.host("a").leftovers().forEach(left -> left.settle().accept(Testimony.of(vm)));
        }
        plan = new StoragePlan(folder.resolve("disks/last").toString(), new TreeMap<>());

        assertThat(hosts.move(vm, "a", "b", plan).await().bytes()).isGreaterThan(SIZE / 2);
        assertWhole("b", vm.movedTo(plan));
    }

    @Test
    void diskThatBothHostsReachAtItsPlaceIsNotCopied() throws Exception {
        start("raw");
        plan = new StoragePlan(folder.resolve("disks").toString(), new TreeMap<>(), "1.1");

        assertThat(hosts.move(vm, "a", "b", plan).await().bytes()).isLessThan(SIZE / 2);
        assertWhole("b", vm.movedTo(plan));
    }

    @Test
    void cancelLeavesTheOriginalAndTheNextMoveNeedsNoDisks() throws Exception {
        start("raw");
        LiveMigration.Incoming incoming = hosts.host("b").migration().receive(vm, plan);
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing sending =
                hosts.host("a").migration().send(VM, incoming.endpoint(), QemuHosts.options(plan, SLOW), told);
        await().atMost(TIMEOUT).until(() -> !told.steps().isEmpty());

        sending.cancel();

        assertThat(told.await().kind()).isEqualTo("cancelled");
        incoming.discard();
        hosts.move(vm, "a", "b", StoragePlan.NONE);
        assertWhole("b", vm);
    }

    @Test
    void guestCanBePausedAtOnceWhileItsTargetHangs() throws Exception {
        start("raw");
        SendRecord told =
                hosts.send("a", hosts.host("b").migration().receive(vm, plan).endpoint(), plan, SLOW);
        await().atMost(TIMEOUT).until(() -> !told.steps().isEmpty());
        run("kill", "-STOP", Files.readString(hosts.folder("b").pidFile()).strip());
        // The progress stands still once a write to the target is stuck.
        await().atMost(TIMEOUT)
                .during(Duration.ofSeconds(2))
                .until(() -> told.steps().size() > 3);
        hosts.awaitCounting("a");

        hosts.host("a").control(VM, GuestControl.PAUSE);

        assertThat(told.await().kind()).isEqualTo("stayed");
        hosts.killGuest("b");
        hosts.host("a").control(VM, GuestControl.RESUME);
        assertWhole("a", vm);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fullDiskLeavesTheOriginal(boolean changesHost) throws Exception {
        assumeTrue(OwnProcess.user().equals("0"), "a small file system needs root");
        start("raw");
        Path small = Files.createDirectory(Path.of(plan.folder()));
        run("mount", "-t", "tmpfs", "-o", "size=2m", "small", small.toString());
        try {
            if (changesHost) {
                LiveMigration.Incoming incoming = hosts.host("b").migration().receive(vm, plan);
                SendRecord.Outcome outcome =
                        hosts.send("a", incoming.endpoint(), plan, 0).await();
                assertThat(outcome.kind() + ": " + outcome.reason())
                        .startsWith("stayed")
                        .contains("No space left");
                incoming.discard();
            } else {
                StorageRecord.Outcome outcome = moveOnHost();
                assertThat(outcome.kind() + ": " + outcome.reason())
                        .startsWith("stayed")
                        .contains("No space left");
            }
            assertWhole("a", vm);
        } finally {
            run("umount", "--lazy", small.toString());
        }
    }

    /** Does what an agent does up to the note, and dies. */
    private void freezeAndDie(boolean hasNoted) throws Exception {
        hosts.endAgent("a");
        QemuGuest guest = new QemuGuest(VM, hosts.folder("a"));
        DiskCopy move =
                DiskTransfer.copies(vm, plan, List.of(0), DiskCopy.Side.BOTH).get(0);
        new DiskCopies(folder.resolve("a"), Testimony.DISPOSER).begin(vm, move);
        DiskMirrors mirrors = new DiskMirrors(guest, List.of(move));
        mirrors.start(move, DiskFiles.node(move.id(), move.copy()), 0);
        await().atMost(TIMEOUT).until(() -> mirrors.poll().isReady());
        mirrors.freeze();
        if (hasNoted) {
            DiskCopies.note(move, DiskCopy.Stage.SWITCHED);
        }
        guest.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nextAgentEndsASwitchTheWayTheNoteSays(boolean hasNoted) throws Exception {
        start("qcow2");
        freezeAndDie(hasNoted);
        try (QemuRestraint watchdog = new QemuRestraint(hosts.config("a"))) {
            watchdog.hold(VM, () -> {});
        }
        assertThat(hosts.host("a").leftovers()).hasSize(1);
        hosts.host("a").control(VM, GuestControl.RESUME);

        assertWhole("a", hasNoted ? vm.movedTo(plan) : vm);
    }

    @Test
    void hostThatDiesInASwitchHasWrittenNothingThatTheCopyLacks() throws Exception {
        start("raw");
        freezeAndDie(true);
        List<Long> written = GuestDisk.counters(Path.of(vm.disks().get(0).path()), GuestImage.DISK_SECTORS);
        long nextWrite = Collections.max(written) + GuestDisk.TICKS_PER_SECTOR;
        await().atMost(TIMEOUT).until(() -> hosts.counter("a") > nextWrite);
        hosts.killGuest("a");
        assertThat(countersOn(vm.movedTo(plan).disks().get(0)))
                .isEqualTo(countersOn(vm.disks().get(0)))
                .isEqualTo(written);

        hosts.host("b").start(vm);

        assertThat(hosts.host("b").guests().get(0).devices().orElseThrow().applyTo(vm, true))
                .isEqualTo(vm.movedTo(plan));
    }

    @Test
    void guestWhoseAgentDiesAtTheSwitchOverGoesOn() throws Exception {
        start("raw");
        LiveMigration.Incoming incoming = hosts.host("b").migration().receive(vm, plan);
        hosts.endAgent("a");
        QemuGuest guest = new QemuGuest(VM, hosts.folder("a"));
        Shipment shipment = new Shipment(
                guest,
                new DiskCopies(folder.resolve("a"), Testimony.DISPOSER),
                vm,
                MigrationEndpoint.parse(incoming.endpoint()).orElseThrow(),
                QemuHosts.options(plan, 0),
                false);
        shipment.begin();
        await().atMost(TIMEOUT)
                .until(() -> shipment.advance().isEmpty()
                        && guest.observe().orElseThrow().migration().equals(RunState.BEFORE_SWITCH_OVER));
        guest.close();
        incoming.discard();

        hosts.host("a").control(VM, GuestControl.RESUME);

        assertWhole("a", vm);
    }

    @Test
    void mistakesAreNamedBeforeAnythingIsCopied() throws Exception {
        start("raw");
        String taken = folder.resolve("content").toString();
        for (Map.Entry<String, String> mistake : Map.of("disk", "exists already", "dsik", "it has no disk 'dsik'")
                .entrySet()) {
            plan = new StoragePlan("", new TreeMap<>(Map.of(mistake.getKey(), taken)));

            assertThat(hosts.host("b").migration().examine(vm, plan).reasons()).contains(mistake.getValue());
            assertThatThrownBy(() -> hosts.host("b").migration().receive(vm, plan))
                    .hasMessageContaining(mistake.getValue());
            assertThatThrownBy(this::moveOnHost).hasMessageContaining(mistake.getValue());
        }
        assertWhole("a", vm);
    }

    @Test
    void aDiskWithSnapshotsStays() throws Exception {
        start("qcow2");
        hosts.host("a").stop(VM, Duration.ZERO);
        run("qemu-img", "snapshot", "-c", "before-upgrade", vm.disks().get(0).path());
        hosts.host("a").start(vm);
        LiveMigration source = hosts.host("a").migration();

        for (Optional<Reception> target : List.of(
                Optional.<Reception>empty(),
                Optional.of(hosts.host("b").migration().examine(vm, plan)))) {
            assertThat(source.check(vm, target, plan, Counterpart.NONE, TIMEOUT))
                    .filteredOn(objection -> objection.rulesOut())
                    .extracting(Finding::kind)
                    .containsExactly(MoveFindings.FILE_NEEDED);
        }
        assertThatThrownBy(this::moveOnHost).hasMessageContaining("internal snapshots");
        String endpoint = hosts.host("b").migration().receive(vm, plan).endpoint();
        assertThatThrownBy(() -> hosts.send("a", endpoint, plan, 0)).hasMessageContaining("internal snapshots");
    }

    @Test
    void aCopyThatIsReplacedWhileItIsFilledIsNotSwitchedTo() throws Exception {
        start("raw");
        hosts.endAgent("a");
        QemuGuest guest = new QemuGuest(VM, hosts.folder("a"));
        DiskCopy move =
                DiskTransfer.copies(vm, plan, List.of(0), DiskCopy.Side.BOTH).get(0);
        new DiskCopies(folder.resolve("a"), Testimony.DISPOSER).begin(vm, move);
        new DiskMirrors(guest, List.of(move)).start(move, DiskFiles.node(move.id(), move.copy()), 0);
        guest.close();
        DiskCopies.checkCopy(move);

        Path copy = Path.of(move.copy().path());
        Files.delete(copy);
        Files.write(copy, new byte[SIZE]);

        assertThatThrownBy(() -> DiskCopies.checkCopy(move)).hasMessageContaining("not the file that was copied to");
    }
}
