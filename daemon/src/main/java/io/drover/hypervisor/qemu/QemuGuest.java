package io.drover.hypervisor.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A guest on this host: its folder, its QEMU and a single connection, opened lazily and reopened after a failure. Holds
 * no authoritative state about the guest.
 */
final class QemuGuest {
    /** The response timeout. A healthy QEMU usually responds in under a millisecond. */
    static final Duration ANSWER_DEADLINE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(QemuGuest.class);
    private static final Duration QUIT_DEADLINE = Duration.ofSeconds(2);

    private final VmId vm;
    private final GuestFolder folder;
    private final HypervisorConfig.Qemu config;
    private final InstantSource clock;
    private @Nullable QmpConnection connection;
    private boolean closed;

    /** Set while the guest must stay paused, so that a pending arrival or resume does not run it. */
    private volatile boolean held;

    /** The last reported state, used only to report on an unresponsive QEMU. */
    private volatile GuestState lastKnown = GuestState.PAUSED;

    QemuGuest(HypervisorConfig.Qemu config, VmId vm, GuestFolder folder, InstantSource clock) {
        this.clock = clock;
        this.config = config;
        this.vm = vm;
        this.folder = folder;
    }

    VmId vm() {
        return vm;
    }

    GuestFolder folder() {
        return folder;
    }

    boolean isHeld() {
        return held;
    }

    void setHeld(boolean held) {
        this.held = held;
    }

    /**
     * Starts QEMU and registers the guest on this host.
     *
     * @param forState whether to wait for incoming state and stay paused until told to run
     */
    void launch(VmSpec spec, boolean forState) {
        held = false;
        boolean isNew = folder.spec().isEmpty();
        folder.keep(spec, clock.instant());
        folder.noteShutdown(false);
        try {
            QemuProcess.start(
                    "start VM '" + vm + "'",
                    QemuCommandLine.guest(config, spec, folder, folder.nextSerialLog(), forState),
                    folder.startLog());
        } catch (HypervisorException e) {
            if (isNew && process().isEmpty()) {
                folder.forget();
            }
            throw e;
        }
    }

    /**
     * Returns the QEMU connection, which may be pending or refused.
     *
     * @throws HypervisorException after {@link #close}
     */
    synchronized QmpConnection connection() {
        if (closed) {
            throw unreachable(new IllegalStateException("this agent has stopped following it"));
        }
        if (connection == null || !connection.isOpen()) {
            connection = QmpConnection.open(vm.value(), folder.socket());
            connection.listen(event -> {
                if (event.isShutdownByGuest()) {
                    folder.noteShutdown(true);
                }
            });
        }
        return connection;
    }

    /** Runs a QMP command and waits for the result. */
    JsonNode ask(String command) {
        return connection().ask(command, ANSWER_DEADLINE);
    }

    /** Runs a QMP command and waits for the result. */
    JsonNode ask(String command, ObjectNode arguments) {
        return connection().ask(command, arguments, ANSWER_DEADLINE);
    }

    /** Enables or disables QEMU migration capabilities. */
    void setCapability(boolean on, String... names) {
        ask("migrate-set-capabilities", capabilities(on, names));
    }

    /** Arguments that switch migration capabilities on or off. */
    static ObjectNode capabilities(boolean on, String... names) {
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
    Optional<RunState> observe() {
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

    /** Queries the guest's state asynchronously. */
    CompletableFuture<RunState> observe(QmpConnection asked) {
        ObjectNode none = QmpConnection.arguments();
        CompletableFuture<JsonNode> status = asked.send("query-status", none);
        CompletableFuture<JsonNode> migration = asked.send("query-migrate", none);
        CompletableFuture<JsonNode> capabilities = asked.send("query-migrate-capabilities", none);
        return status.thenCombine(migration, (first, second) -> new JsonNode[] {first, second})
                .thenCombine(capabilities, (both, third) -> RunState.of(both[0], both[1], third, folder.hasMemory()));
    }

    /** Builds the guest's status from a query that may have failed or timed out. */
    GuestStatus report(VmSpec spec, QmpConnection asked, CompletableFuture<RunState> answer) {
        if (answer.isDone() && !answer.isCompletedExceptionally()) {
            GuestStatus status = answer.join().toStatus(spec);
            lastKnown = status.state();
            return status;
        }
        if (hasNoProcess(asked)) {
            GuestState state = folder.isSaved() ? GuestState.SAVED : GuestState.OFF;
            return new GuestStatus(vm, state, 0, false, "", "", "", folder.isShutDown());
        }
        return new GuestStatus(vm, lastKnown, spec.memory(), false, "its QEMU does not answer");
    }

    private boolean hasNoProcess(QmpConnection asked) {
        return !asked.isOpen() && process().isEmpty();
    }

    /** Returns the QEMU process, if any. */
    Optional<ProcessHandle> process() {
        return QemuProcess.of(folder.pidFile());
    }

    /** Terminates QEMU regardless of the guest's state and waits for it to exit. */
    void end() {
        Optional<ProcessHandle> process = process();
        if (process.isEmpty()) {
            disconnect();
            return;
        }
        QmpConnection current = connection();
        CompletableFuture<JsonNode> unusedAnswer = current.send("quit", QmpConnection.arguments());
        if (!QemuProcess.awaitEnd(process.get(), folder.pidFile(), QUIT_DEADLINE)) {
            LOG.warn(
                    "vm {}: QEMU has not quit in {} s, killing process {}",
                    vm,
                    QUIT_DEADLINE.toSeconds(),
                    process.get().pid());
            QemuProcess.kill("turn VM '" + vm + "' off", process.get(), folder.pidFile());
        }
        disconnect();
        removeRemains();
    }

    /** Disconnects permanently. QEMU serves one agent at a time, and the next may already be waiting. */
    synchronized void close() {
        closed = true;
        disconnect();
    }

    synchronized boolean isClosed() {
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
}
