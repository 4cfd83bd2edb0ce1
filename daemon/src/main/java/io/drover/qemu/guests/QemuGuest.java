package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestHardware;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A guest on this host: its folder, its QEMU and a single connection, opened lazily and reopened after a failure. Holds
 * no authoritative state about the guest.
 */
public final class QemuGuest {
    /** The response timeout. A healthy QEMU usually responds in under a millisecond. */
    public static final Duration ANSWER_DEADLINE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(QemuGuest.class);
    private static final String BLOCK_NODES = "query-named-block-nodes";
    private static final Duration QUIT_DEADLINE = Duration.ofSeconds(2);

    /** A QEMU that has not answered for this long holds its guest still as well. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(15);

    private static final Duration THAW_DEADLINE = Duration.ofSeconds(1);
    private static final Duration POLL_EVERY = Duration.ofMillis(20);

    private final VmId vm;
    private final GuestFolder folder;
    private final Heartbeat heartbeat;
    private final Supplier<List<ProcessHandle>> processes;

    private @Nullable QmpConnection connection;
    /** The sizes of the disks by path, asked once for each connection. */
    private @Nullable CompletableFuture<Map<String, Long>> diskSizes;

    private boolean closed;

    /** Set while the guest must stay paused, so that a pending arrival or resume does not run it. */
    private volatile boolean held;

    private final LastRunState last = new LastRunState();

    /** Set from a thaw until the guest is seen running. A pause that was queued before may still take effect. */
    private volatile boolean isThawing;

    private volatile long answeredAt = MonotonicClock.SYSTEM.nanos();
    private volatile boolean hasPanicked;

    /** The bridge of each network card, while it has a QEMU. */
    private volatile List<String> networks = List.of();

    public QemuGuest(VmId vm, GuestFolder folder) {
        this(vm, folder, () -> QemuProcess.of(folder.pidFile()).stream().toList());
    }

    /** @param processes finds the processes to freeze */
    QemuGuest(VmId vm, GuestFolder folder, Supplier<List<ProcessHandle>> processes) {
        this.processes = processes;
        this.vm = vm;
        this.folder = folder;
        this.heartbeat = new Heartbeat(folder.guestAgent());
    }

    public VmId vm() {
        return vm;
    }

    public GuestFolder folder() {
        return folder;
    }

    /** Forgets what its earlier QEMU did. */
    void launches() {
        held = false;
        hasPanicked = false;
        isThawing = false;
        answeredAt = MonotonicClock.SYSTEM.nanos();
        heartbeat.forget();
    }

    /** Returns the bridge of each tap, as of the last poll. */
    public Map<String, String> taps() {
        List<String> bridges = networks;
        return IntStream.range(0, bridges.size()).boxed().collect(Collectors.toMap(folder::tap, bridges::get));
    }

    public boolean isHeld() {
        return held;
    }

    public void setHeld(boolean held) {
        this.held = held;
    }

    /**
     * Returns the QEMU connection, which may be pending or refused.
     *
     * @throws HypervisorException after {@link #close}
     */
    public synchronized QmpConnection connection() {
        if (closed) {
            throw unreachable(new IllegalStateException("this agent has stopped following it"));
        }
        if (connection == null || !connection.isOpen()) {
            connection = QmpConnection.open(vm.value(), folder.socket());
            diskSizes = null;
            last.reconnected();
            connection.listen(last::accept);
            connection.listen(event -> {
                if (event.isShutdownByGuest()) {
                    folder.noteShutdown(true);
                } else if (event.name().equals("GUEST_PANICKED")) {
                    LOG.warn("vm {}: its system has crashed; see its serial log", vm);
                    hasPanicked = true;
                }
            });
        }
        return connection;
    }

    /** Runs a QMP command and waits for the result. */
    public JsonNode ask(String command) {
        return connection().ask(command, ANSWER_DEADLINE);
    }

    /** Runs a QMP command and waits for the result. */
    public JsonNode ask(String command, ObjectNode arguments) {
        return connection().ask(command, arguments, ANSWER_DEADLINE);
    }

    /** Sends a QMP command whose result does not matter. QEMU runs it before any later one. */
    public void tell(String command, ObjectNode arguments) {
        var _ = connection().send(command, arguments);
    }

    /** Asks for the sizes of the disks, by path, unless they are known. They do not change while QEMU runs. */
    public synchronized CompletableFuture<Map<String, Long>> diskSizes() {
        QmpConnection current = connection();
        if (diskSizes == null || diskSizes.isCompletedExceptionally()) {
            diskSizes = askForBlockNodes(current).thenApply(QemuGuest::sizesOf);
        }
        return diskSizes;
    }

    /** Returns QEMU's block nodes: for each disk one for its file, and one for its format. */
    public JsonNode blockNodes() {
        QmpConnection current = connection();
        return current.await(BLOCK_NODES, askForBlockNodes(current), ANSWER_DEADLINE);
    }

    private static CompletableFuture<JsonNode> askForBlockNodes(QmpConnection asked) {
        return asked.send(BLOCK_NODES, QmpConnection.arguments().put("flat", true));
    }

    private static Map<String, Long> sizesOf(JsonNode nodes) {
        Map<String, Long> sizes = new HashMap<>();
        for (JsonNode node : nodes) {
            String file = node.path("file").asString("");
            // The format's size counts, unless the disk is open as a plain file.
            if (!node.path("drv").asString("").equals("file") || !sizes.containsKey(file)) {
                sizes.put(file, node.path("image").path("virtual-size").asLong(0));
            }
        }
        return sizes;
    }

    /** Returns what the running guest is made of, with the sizes of its disks. */
    public VmSpec specWithSizes() {
        VmSpec spec = folder.spec().orElseThrow(() -> unreachable(new IllegalStateException("it has been forgotten")));
        return withSizes(spec, sizesOf(blockNodes()));
    }

    private static VmSpec withSizes(VmSpec spec, Map<String, Long> sizes) {
        return VmSpecBuilder.builder(spec)
                .disks(spec.disks().stream()
                        .map(disk -> disk.withSize(sizes.getOrDefault(disk.path(), disk.size())))
                        .toList())
                .build();
    }

    /** Enables or disables QEMU migration capabilities. */
    public void setCapability(boolean on, String... names) {
        ask("migrate-set-capabilities", capabilities(on, names));
    }

    /** Arguments that switch migration capabilities on or off. */
    public static ObjectNode capabilities(boolean on, String... names) {
        ObjectNode arguments = QmpConnection.arguments();
        ArrayNode capabilities = arguments.putArray("capabilities");
        for (String name : names) {
            capabilities.addObject().put("capability", name).put("state", on);
        }
        return arguments;
    }

    /**
     * Returns the guest's state, or empty if it has no QEMU.
     *
     * @throws HypervisorException with {@link Kind#UNREACHABLE} if QEMU does not respond
     */
    public Optional<RunState> observe() {
        QmpConnection current = connection();
        CompletableFuture<RunState> answer = observe(current);
        try {
            return Optional.of(answer.get(ANSWER_DEADLINE.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException e) {
            if (hasNoProcess(current)) {
                return Optional.empty();
            }
            throw e.getCause() instanceof HypervisorException known ? known : unreachable(e);
        } catch (TimeoutException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unreachable(e);
        }
    }

    /** Queries the guest's state asynchronously. Fails at once if QEMU hangs, so that queries do not fill its socket. */
    public CompletableFuture<RunState> observe(QmpConnection asked) {
        if (asked.isSilentFor(ANSWER_DEADLINE)) {
            return CompletableFuture.failedFuture(unreachable(new TimeoutException("earlier commands are pending")));
        }
        long version = last.version();
        ObjectNode none = QmpConnection.arguments();
        CompletableFuture<JsonNode> status = asked.send("query-status", none);
        CompletableFuture<JsonNode> migration = asked.send("query-migrate", none);
        CompletableFuture<JsonNode> capabilities = asked.send("query-migrate-capabilities", none);
        return status.thenCombine(migration, (first, second) -> new JsonNode[] {first, second})
                .thenCombine(capabilities, (both, third) -> RunState.of(both[0], both[1], third, folder.hasMemory()))
                .thenApply(answer -> {
                    last.answered(version, answer);
                    return answer;
                });
    }

    /** Builds the guest's status from a query that may have failed or timed out. */
    public GuestStatus report(
            VmSpec spec,
            QmpConnection asked,
            CompletableFuture<Map<String, Long>> sizes,
            CompletableFuture<RunState> answer) {
        if (answer.isDone() && !answer.isCompletedExceptionally()) {
            GuestStatus status = answer.join().toStatus(spec);
            if (status.state() != GuestState.PAUSED) {
                isThawing = false;
            } else if (isThawing) {
                status = status.withVitals(Vitals.STALLED);
            }
            answeredAt = MonotonicClock.SYSTEM.nanos();
            networks = spec.machine().isPresent() ? spec.networks() : List.of();
            if (status.state() == GuestState.RUNNING && !status.isSending()) {
                status = status.withVitals(heartbeat.poll(asked));
            } else {
                heartbeat.rest();
            }
            if (status.vitals() == Vitals.SILENT) {
                status = status.withMessage("its guest agent has stopped answering");
            }
            boolean areKnown = sizes.isDone() && !sizes.isCompletedExceptionally();
            List<DiskSpec> disks =
                    withSizes(spec, areKnown ? sizes.join() : Map.of()).disks();
            return status.withDevices(
                    Optional.of(new GuestHardware(spec.machine(), spec.networks(), disks, folder.movedDisks())));
        }
        if (hasNoProcess(asked)) {
            GuestState state = folder.isSaved() ? GuestState.SAVED : GuestState.OFF;
            heartbeat.rest();
            networks = List.of();
            String message = hasPanicked ? "its system has crashed" : "";
            return new GuestStatus(vm, state, 0, false, message, "", "", folder.isShutDown());
        }
        return unresponsive(spec, asked);
    }

    /** The agent does not save a stalled guest, and keeps trying to resume it while it has the lease. */
    private GuestStatus unresponsive(VmSpec spec, QmpConnection asked) {
        boolean isFrozen = !isMigrationCopy() && isFrozen();
        GuestState state = isFrozen ? GuestState.PAUSED : last.state();
        GuestStatus status = new GuestStatus(vm, state, spec.memory(), false, "its QEMU does not answer");
        if (isFrozen || (state == GuestState.PAUSED && asked.isSilentFor(ANSWER_DEADLINE))) {
            return status.withVitals(Vitals.STALLED);
        }
        boolean isSilent =
                state == GuestState.RUNNING && MonotonicClock.SYSTEM.nanos() - answeredAt > SILENT_AFTER.toNanos();
        return status.withVitals(isSilent ? Vitals.SILENT : Vitals.UNKNOWN);
    }

    /** See {@link LastRunState#isFlushing}. A broken connection may have missed a later event. */
    synchronized boolean isFlushing() {
        return connection != null && connection.isOpen() && last.isFlushing();
    }

    boolean isMigrationCopy() {
        return last.isMigrationCopy();
    }

    boolean isFrozen() {
        List<ProcessHandle> found = processes.get();
        return !found.isEmpty() && found.stream().allMatch(ProcessFreezer::isFrozen);
    }

    /** Freezes QEMU, or throws {@link HypervisorException}. */
    void freeze() {
        if (isFrozen()) {
            return;
        }
        List<ProcessHandle> found = processes.get();
        if (found.isEmpty()) {
            throw unreachable(new IllegalStateException("its process was not found"));
        }
        found.forEach(ProcessFreezer::freeze);
        LOG.warn("vm {}: its QEMU does not respond, and is frozen until this host may run it again", vm);
    }

    /** Thaws QEMU if it is frozen, and gives it a moment for its queued commands. Needs the lease. */
    void thaw() {
        if (!isFrozen()) {
            return;
        }
        isThawing = true;
        processes.get().forEach(ProcessFreezer::thaw);
        boolean _ = MonotonicClock.SYSTEM.sleep(POLL_EVERY)
                && MonotonicClock.SYSTEM.until(
                        () -> !connection().isSilentFor(Duration.ZERO), THAW_DEADLINE, POLL_EVERY);
    }

    private boolean hasNoProcess(QmpConnection asked) {
        return !asked.isOpen() && process().isEmpty();
    }

    /** Returns the QEMU process, if any. */
    public Optional<ProcessHandle> process() {
        return QemuProcess.of(folder.pidFile());
    }

    /** Terminates QEMU regardless of the guest's state and waits for it to exit. */
    public void end() {
        Optional<ProcessHandle> process = process();
        if (process.isEmpty()) {
            disconnect();
            Bridges.unplug(folder);
            return;
        }
        QmpConnection current = connection();
        CompletableFuture<JsonNode> unusedAnswer = current.send("quit", QmpConnection.arguments());
        if (isFrozen()) {
            QemuProcess.kill("turn VM '" + vm + "' off", process.get(), folder.pidFile());
        } else if (!QemuProcess.awaitEnd(process.get(), folder.pidFile(), QUIT_DEADLINE)) {
            LOG.warn(
                    "vm {}: QEMU has not quit in {} s, killing process {}",
                    vm,
                    QUIT_DEADLINE.toSeconds(),
                    process.get().pid());
            QemuProcess.kill("turn VM '" + vm + "' off", process.get(), folder.pidFile());
        }
        disconnect();
        removeRemains();
        Bridges.unplug(folder);
    }

    /** Disconnects permanently. QEMU serves one agent at a time, and the next may already be waiting. */
    public synchronized void close() {
        closed = true;
        heartbeat.rest();
        disconnect();
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void disconnect() {
        if (connection != null) {
            connection.close();
        }
    }

    private void removeRemains() {
        try {
            for (Path socket : folder.sockets()) {
                Files.deleteIfExists(socket);
            }
            Files.deleteIfExists(folder.pidFile());
        } catch (IOException e) {
            LOG.debug("vm {}: remains of its QEMU", vm, e);
        }
    }

    private HypervisorException unreachable(Exception cause) {
        return new HypervisorException(
                Kind.UNREACHABLE,
                "QEMU of VM '" + vm + "' does not answer",
                "check whether its process hangs on its storage",
                cause);
    }

    /** Returns whether its QEMU has this version or a later one. */
    public boolean isAtLeast(int major, int minor) {
        JsonNode version = ask("query-version").path("qemu");
        int own = version.path("major").asInt(0);
        return own > major || (own == major && version.path("minor").asInt(0) >= minor);
    }
}
