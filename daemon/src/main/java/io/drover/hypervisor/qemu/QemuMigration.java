package io.drover.hypervisor.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.config.OwnName;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.Foresight;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Objection;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.GuestState;
import io.drover.model.StoragePlan;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Pre-copy live migration over TCP between QEMUs of the same machine type. QEMU's own handover is not atomic: if the
 * last message is lost, the source resumes while the target may already be running. The target therefore never runs
 * until told to.
 */
final class QemuMigration implements LiveMigration {
    /** Allows only an address and port; other text could make QEMU run programs or write files. */
    private static final Pattern ENDPOINT =
            Pattern.compile("(?:(?<name>[^@]+)@)?(?<address>([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5})");

    private final String host;
    private final String listening;
    private final Function<VmId, QemuGuest> guests;
    private final Consumer<VmSpec> memoryCheck;
    private final Foresight foresight;
    private final MigrationTls tls;

    /**
     * Creates the migration service for one host.
     *
     * @param host the address for incoming migrations
     * @param memoryCheck throws if a guest does not fit
     * @param foresight the host's pre-move checks
     */
    QemuMigration(
            String host,
            Function<VmId, QemuGuest> guests,
            Consumer<VmSpec> memoryCheck,
            Foresight foresight,
            MigrationTls tls) {
        this.host = host.contains(":") ? "[" + host + "]" : host;
        // QEMU listens on all addresses if the host is empty.
        this.listening = OwnName.isOnLoopback(host) ? "" : this.host;
        this.guests = guests;
        this.memoryCheck = memoryCheck;
        this.foresight = foresight;
        this.tls = tls;
    }

    @Override
    public HandOver handOver() {
        return HandOver.EXPLICIT;
    }

    @Override
    public Incoming receive(VmSpec vm) {
        QemuGuest guest = guests.apply(vm.id());
        Optional<RunState> now = guest.observe();
        if (now.isPresent()) {
            throw GuestExecution.refused("receive", guest, now.get(), "stop or forget the copy that is here");
        }
        if (guest.folder().isSaved()) {
            throw QemuFailure.refused(
                    "receive VM '" + vm.id() + "'", "it is SAVED here", "restore it, or forget its saved memory");
        }
        memoryCheck.accept(vm);
        guest.folder().dropMemory();
        guest.launch(vm, true);
        try {
            return new Receiving(guest, tls.prepareTarget(guest) + host + ":" + listen(guest));
        } catch (HypervisorException e) {
            guest.end();
            guest.folder().forget();
            throw e;
        }
    }

    /** The port is unknown until QEMU is listening. */
    @Override
    public Reception examine(VmSpec vm, StoragePlan plan) {
        return foresight.examine(host + ":0", vm, plan);
    }

    @Override
    public List<Objection> check(
            VmSpec vm, Optional<Reception> target, StoragePlan plan, Counterpart counterpart, Duration within) {
        return foresight.check(vm, plan);
    }

    /** Makes QEMU listen and returns the port. Commands are pipelined, since round trips delay the migration. */
    private String listen(QemuGuest guest) {
        QmpConnection connection = guest.connection();
        ObjectNode uri = QmpConnection.arguments().put("uri", "tcp:" + listening + ":0");
        var capabilities = connection.send(
                "migrate-set-capabilities", QemuGuest.capabilities(true, "events", "late-block-activate"));
        var incoming = connection.send("migrate-incoming", uri);
        var addresses = connection.send("query-migrate", QmpConnection.arguments());
        connection.await("migrate-set-capabilities", capabilities, QemuGuest.ANSWER_DEADLINE);
        connection.await("migrate-incoming", incoming, QemuGuest.ANSWER_DEADLINE);
        JsonNode answer = connection.await("query-migrate", addresses, QemuGuest.ANSWER_DEADLINE);
        String port = answer.path("socket-address").path(0).path("port").asText();
        if (port.isEmpty()) {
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
        Matcher target = ENDPOINT.matcher(endpoint);
        if (!target.matches()) {
            throw QemuFailure.refused(
                    "send VM '" + vm + "'",
                    "endpoint '" + endpoint + "' (expected: an address and a port, for example 192.0.2.7:49152)",
                    "use the endpoint that the target gave");
        }
        RunState now = GuestExecution.present(guest, "send");
        boolean sendable = now.state() == GuestState.RUNNING || now.state() == GuestState.PAUSED;
        if (!sendable || now.isMigrationActive()) {
            throw GuestExecution.refused(
                    "send", guest, now, "end its other migration first, or send it from elsewhere");
        }
        tls.prepareSource(guest, Optional.ofNullable(target.group("name")));
        GuestExecution.markLetGo(guest, now);
        guest.folder().dropMemory();
        Sending sending = new Sending(guest, target.group("address"), options, listener);
        Thread thread = new Thread(sending, "send-" + vm);
        thread.setDaemon(true);
        thread.start();
        return sending;
    }

    @Override
    public void abandonSending(VmId vm) {
        GuestExecution.abandonSending(guests.apply(vm));
    }
}
