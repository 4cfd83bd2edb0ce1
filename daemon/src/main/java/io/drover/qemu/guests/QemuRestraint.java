package io.drover.qemu.guests;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.Restraint;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.RunState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Controls this machine's QEMU guests through the monitor that each reserves for the watchdog process. Their folders may be on a
 * disk that has failed, so it finds them among the processes, by their plain names, and keeps its connections open.
 */
public final class QemuRestraint implements Restraint {
    private static final Duration POLL_DEADLINE = Duration.ofSeconds(1);

    private final Path root;
    private final GuestProcesses finder;
    private volatile Map<VmId, List<ProcessHandle>> processes = Map.of();
    private final Map<VmId, QemuGuest> guests = new ConcurrentHashMap<>();

    /** The latest query per guest. A guest is not queried again while one is pending. */
    private final Map<VmId, CompletableFuture<Boolean>> asked = new ConcurrentHashMap<>();

    public QemuRestraint(HypervisorConfig.Qemu config) {
        this.root = GuestFolder.root(config.directory());
        this.finder = new GuestProcesses(root);
        Json.prepare();
    }

    @Override
    public Map<VmId, CompletionStage<Boolean>> guests(ProtectedGuests listed) {
        Map<VmId, CompletionStage<Boolean>> found = new TreeMap<>();
        processes = finder.find();
        for (VmId name : processes.keySet()) {
            listed.vmOf(name, "").ifPresent(vm -> found.put(vm, executes(vm)));
        }
        return found;
    }

    private CompletionStage<Boolean> executes(VmId vm) {
        QemuGuest guest = guest(vm);
        return LeasePause.isPausedWithoutResponse(guest)
                ? CompletableFuture.completedStage(false)
                : asked.compute(vm, (same, before) -> isOpen(before) ? before : ask(guest));
    }

    private static boolean isOpen(@Nullable CompletableFuture<Boolean> answer) {
        return answer != null && !answer.isDone();
    }

    private static CompletableFuture<Boolean> ask(QemuGuest guest) {
        return guest.observe(guest.connection())
                .orTimeout(POLL_DEADLINE.toNanos(), TimeUnit.NANOSECONDS)
                .handle((now, failure) -> {
                    if (guest.isFlushing() || (failure != null && guest.isFrozen())) {
                        return false;
                    } else if (failure != null) {
                        throw unknown(guest.vm(), failure);
                    }
                    // An incoming guest may be set to run on arrival; one in the final phase may resume on its own.
                    boolean maySoon = now.state() == GuestState.INCOMING
                            || (now.isInLastPart() && !now.migration().equals(RunState.COMPLETED));
                    return now.state() == GuestState.RUNNING || maySoon;
                });
    }

    private static HypervisorException unknown(VmId vm, Throwable cause) {
        return new HypervisorException(
                Kind.UNREACHABLE,
                "QEMU of VM '" + vm + "' does not report whether it is running: " + cause,
                "check whether its process hangs on its storage",
                cause);
    }

    @Override
    public void hold(VmId vm, Runnable checkPermit) {
        checkPermit.run();
        LeasePause.pause(guest(vm));
    }

    /** Saved memory lies in a guest's folder, which the watchdog process must not depend on. */
    @Override
    public void save(VmId vm) {
        LeasePause.freezeIfFlushHangs(guest(vm));
        throw new HypervisorException(Kind.REFUSED, "only the agent saves VM '" + vm + "'", "start the agent");
    }

    @Override
    public boolean endProcess(VmId vm) {
        List<ProcessHandle> found = processesOf(vm.plain());
        // A handle knows when its process began, and so never ends another one with the same number.
        found.forEach(ProcessHandle::destroyForcibly);
        return !found.isEmpty();
    }

    /** A guest without a process is off. */
    @Override
    public boolean turnOff(VmId vm, boolean evenIfPaused, BooleanSupplier isWanted) {
        return false;
    }

    private List<ProcessHandle> processesOf(VmId name) {
        return Optional.ofNullable(processes.get(name))
                .orElseGet(() -> finder.find().getOrDefault(name, List.of()));
    }

    private QemuGuest guest(VmId vm) {
        return guests.computeIfAbsent(
                vm.plain(), name -> new QemuGuest(name, GuestFolder.ofWatchdog(root, name), () -> processesOf(name)));
    }

    @Override
    public void close() {
        guests.values().forEach(QemuGuest::close);
    }
}
