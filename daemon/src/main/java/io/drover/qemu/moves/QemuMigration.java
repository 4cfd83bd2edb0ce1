package io.drover.qemu.moves;

import io.drover.config.OwnName;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.MigrationPrecheck;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.StorageListener;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.files.LinuxFiles;
import io.drover.qemu.guests.FrameRelay;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.guests.QemuHost;
import io.drover.qemu.qmp.QemuFailure;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pre-copy live migration over TCP between QEMUs of the same machine type. QEMU's own handover is not atomic: if the
 * last message is lost, the source resumes while the target may already be running. The target therefore never runs
 * until told to.
 */
public final class QemuMigration implements LiveMigration {
    private final String address;
    private final String listening;
    private final QemuHost host;
    private final Function<VmId, QemuGuest> guests;
    private final Consumer<VmSpec> memoryCheck;
    private final MigrationPrecheck precheck;
    private final MigrationTls tls;
    private final QemuStorage storage;

    /**
     * Creates the migration service for one host.
     *
     * @param address for incoming migrations
     * @param memoryCheck throws if a guest does not fit
     * @param precheck the host's pre-move checks
     */
    public QemuMigration(
            String address,
            QemuHost host,
            Function<VmId, QemuGuest> guests,
            Consumer<VmSpec> memoryCheck,
            MigrationPrecheck precheck,
            MigrationTls tls,
            QemuStorage storage) {
        this.address = address.contains(":") ? "[" + address + "]" : address;
        // QEMU listens on all addresses if the host is empty.
        this.listening = OwnName.needsAllAddresses(address) ? "" : this.address;
        this.host = host;
        this.guests = guests;
        this.memoryCheck = memoryCheck;
        this.precheck = precheck;
        this.tls = tls;
        this.storage = storage;
    }

    @Override
    public HandOver handOver() {
        return HandOver.EXPLICIT;
    }

    @Override
    public Incoming receive(VmSpec vm) {
        return receive(vm, StoragePlan.NONE);
    }

    @Override
    public Incoming receive(VmSpec vm, StoragePlan plan) {
        QemuGuest guest = guests.apply(vm.id());
        String what = "receive VM '" + vm.id() + "'";
        Optional<RunState> now = guest.observe();
        if (now.isPresent()) {
            throw GuestExecution.refused("receive", guest, now.get(), "stop or remove the copy that is here");
        }
        if (guest.folder().isSaved()) {
            throw QemuFailure.refused(what, "it is SAVED here", "restore it, or discard its saved state");
        }
        memoryCheck.accept(vm);
        List<Integer> disks = DiskTransfer.moving(vm, plan);
        QemuFailure.refuseFor(what, objections(vm, plan, disks));
        storage.createCopies(vm, DiskTransfer.copies(vm, plan, disks, DiskCopy.Side.COPY));
        guest.folder().dropMemory();
        host.launch(guest, vm.movedTo(plan), true);
        try {
            return new Receiving(guest, listen(guest, vm.machine().isPresent(), disks));
        } catch (HypervisorException e) {
            guest.end();
            guest.folder().forget();
            throw e;
        }
    }

    private List<Finding<String>> objections(VmSpec vm, StoragePlan plan, List<Integer> moving) {
        List<Finding<String>> objections = new ArrayList<>(host.objections(vm, true));
        objections.addAll(QemuStorage.objections(vm, plan, moving));
        return objections;
    }

    /** The port is unknown until QEMU is listening. */
    @Override
    public Reception examine(VmSpec vm, StoragePlan plan) {
        Reception basic = precheck.examine(address + ":0", vm, StoragePlan.NONE);
        List<Finding<String>> objections = new ArrayList<>(basic.objections());
        objections.addAll(objections(vm, plan, DiskTransfer.moving(vm, plan)));
        return new Reception(basic.endpoint(), host.abilities().accelerator().toString(), basic.networks(), objections);
    }

    @Override
    public List<Finding<String>> check(
            VmSpec vm, Optional<Reception> target, StoragePlan plan, Counterpart counterpart, Duration within) {
        List<Finding<String>> objections = new ArrayList<>(precheck.check(vm, StoragePlan.NONE));
        if (target.isEmpty()) {
            objections.addAll(QemuStorage.objections(vm, plan));
            return objections;
        }
        for (DiskSpec disk : vm.disks()) {
            if (plan.covers(disk.path())) {
                // A disk that keeps its path is copied only if the target does not share it.
                Finding.Effect effect = plan.changesPath(disk.path()) ? Finding.Effect.DEFEATS : Finding.Effect.WARNS;
                QemuStorage.snapshots(disk, effect).ifPresent(objections::add);
            }
        }
        otherAccelerator(target.get().processors()).ifPresent(objections::add);
        if (host.abilities().corruptsRunning(vm)) {
            objections.add(Finding.warning(
                    "UNSUPPORTED",
                    "it is paused for the whole copy, because this QEMU would corrupt its basic machine otherwise",
                    "stop it, remove it and add it again, which gives it a current machine"));
        }
        return objections;
    }

    private Optional<Finding<String>> otherAccelerator(String there) {
        String here = host.abilities().accelerator().toString();
        return there.isEmpty() || there.equals(here)
                ? Optional.empty()
                : Optional.of(Finding.defeating(
                        "INCOMPATIBLE_CPU",
                        "it runs under " + here + ", and the target uses " + there,
                        "give both hosts the same hypervisor.accelerator, or move it with --type restart"));
    }

    private MigrationEndpoint listen(QemuGuest guest, boolean hasMachine, List<Integer> disks) {
        Optional<String> tlsName = tls.prepareTarget(guest);
        return new MigrationEndpoint(
                tlsName,
                address,
                listenForMemory(guest),
                hasMachine || !disks.isEmpty() ? host.abilities().accelerator().toString() : "",
                new FrameRelay(guest)
                        .listen(listening, tlsName.isPresent() ? MigrationTls::asServer : UnaryOperator.identity()),
                disks.isEmpty() ? 0 : DiskTransfer.serve(guest, listening, tlsName.isPresent(), disks),
                disks);
    }

    /** Makes QEMU listen and returns the port. Commands are pipelined, since round trips delay the migration. */
    private int listenForMemory(QemuGuest guest) {
        QmpConnection connection = guest.connection();
        ObjectNode uri = QmpConnection.arguments().put("uri", "tcp:" + listening + ":0");
        guest.tell(
                "migrate-set-parameters",
                QmpConnection.arguments().put("announce-rounds", GuestExecution.ANNOUNCEMENTS));
        var capabilities = connection.send(
                "migrate-set-capabilities", QemuGuest.capabilities(true, "events", "late-block-activate"));
        var incoming = connection.send("migrate-incoming", uri);
        var addresses = connection.send("query-migrate", QmpConnection.arguments());
        connection.await("migrate-set-capabilities", capabilities, QemuGuest.ANSWER_DEADLINE);
        connection.await("migrate-incoming", incoming, QemuGuest.ANSWER_DEADLINE);
        JsonNode answer = connection.await("query-migrate", addresses, QemuGuest.ANSWER_DEADLINE);
        int port = answer.path("socket-address").path(0).path("port").asInt(0);
        if (port == 0) {
            throw new HypervisorException(
                    Kind.FAILED,
                    "cannot receive VM '" + guest.vm() + "': QEMU does not say on which port it listens",
                    "use QEMU 7.2 or newer");
        }
        return port;
    }

    @Override
    public Outgoing send(VmId vm, String endpoint, SendOptions options, SendListener listener) {
        QemuGuest guest = guests.apply(vm);
        String what = "send VM '" + vm + "'";
        MigrationEndpoint target = MigrationEndpoint.parse(endpoint)
                .orElseThrow(() -> QemuFailure.refused(
                        what,
                        "endpoint '" + endpoint + "' (expected: an address and a port, for example 192.0.2.7:49152)",
                        "use the endpoint that the target gave"));
        RunState now = GuestExecution.present(guest, "send");
        boolean sendable = now.state() == GuestState.RUNNING || now.state() == GuestState.PAUSED;
        if (!sendable || now.isMigrationActive()) {
            throw GuestExecution.refused(
                    "send", guest, now, "end its other migration first, or send it from elsewhere");
        }
        QemuFailure.refuseFor(
                what, otherAccelerator(target.accelerator()).stream().toList());
        storage.concludeEarlierMoves(guest);
        VmSpec spec = guest.folder().spec().orElseThrow(() -> GuestExecution.refused("send", guest, now, "restart it"));
        if (target.disks().stream()
                .anyMatch(position -> position >= spec.disks().size())) {
            throw QemuFailure.refused(what, "it runs with other disks than its record names", "restart it");
        }
        QemuFailure.refuseFor(
                what,
                target.disks().stream()
                        .flatMap(position ->
                                QemuStorage.snapshots(spec.disks().get(position), Finding.Effect.DEFEATS).stream())
                        .toList());
        tls.prepareSource(guest, target.tlsName());
        GuestExecution.markLetGo(guest, now);
        guest.folder().dropMemory();
        Shipment shipment = new Shipment(
                guest, storage.copies(), spec, target, options, host.abilities().corruptsRunning(spec));
        return inBackground("send-" + vm, new Sending(guest, shipment, options.timeout(), listener));
    }

    @Override
    public Outgoing moveStorage(VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        return inBackground("move-disks-" + vm, storage.localMove(guests.apply(vm), plan, timeout, listener));
    }

    @Override
    public Optional<HostFiles> files() {
        return Optional.of(new LinuxFiles());
    }

    private static <T extends Outgoing & Runnable> Outgoing inBackground(String name, T work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return work;
    }

    @Override
    public void abandonSending(VmId vm) {
        QemuGuest guest = guests.apply(vm);
        GuestExecution.abandonSending(guest);
        new FrameRelay(guest).disconnect();
    }
}
