package io.drover.runtime.watchdog;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.guests.WorkerAccess;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Restraint;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import java.io.File;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Restrains guests through the {@link Hypervisor} port. The watchdog process uses it for hypervisors that accept commands from
 * several processes at once, and the agent always.
 */
public final class PortRestraint implements Restraint {
    /** After this long without a listing, the guests are looked for among the processes. */
    private static final Duration LISTING_OVERDUE = Duration.ofMillis(400);

    /** The first listing also loads code and logs in. A watchdog process that gave up on it early would turn paused guests off. */
    private static final Duration FIRST_LISTING_OVERDUE = Duration.ofSeconds(5);

    /** A placeholder: a specification needs a memory size, which is unused here. */
    private static final long ANY_MEMORY = 1L << 20;

    private final Hypervisor hypervisor;
    private final Predicate<String> endWorker;
    private final Supplier<Collection<String>> processes;

    private volatile Duration listingOverdue = FIRST_LISTING_OVERDUE;

    private volatile Set<VmId> byProcess = Set.of();
    private volatile ProtectedGuests lastList = ProtectedGuests.NONE;

    /** The identifiers of the guests in the last listing; empty where a name is ambiguous. */
    private volatile Map<VmId, String> known = Map.of();

    /** The identifiers of the running guests in the last listing, until the self-test takes them. */
    private final AtomicReference<Optional<Map<VmId, String>>> untested = new AtomicReference<>(Optional.empty());

    /** The guests that the last listing found without their storage. */
    private volatile Set<VmId> stalled = Set.of();

    /** The guests whose process was ended, and of which the hypervisor has said nothing since. */
    private final Set<VmId> ended = ConcurrentHashMap.newKeySet();

    /**
     * Wraps a hypervisor.
     *
     * @param endWorker ends the guest with an identifier without the hypervisor's help, and says whether it did
     */
    public PortRestraint(Hypervisor hypervisor, Predicate<String> endWorker) {
        this(hypervisor, endWorker, List::of);
    }

    /**
     * Also finds guests that the hypervisor fails to list.
     *
     * @param processes returns the identifiers of all guests that have a process, without the hypervisor's help
     */
    public PortRestraint(Hypervisor hypervisor, Predicate<String> endWorker, Supplier<Collection<String>> processes) {
        this.processes = processes;
        this.endWorker = endWorker;
        this.hypervisor = hypervisor;
    }

    /** Wraps the agent's own hypervisor, which must not be closed through the result. */
    public static PortRestraint ofAgent(Hypervisor hypervisor) {
        return new PortRestraint(hypervisor, guid -> hypervisor instanceof HypervHypervisor && endWorker(guid));
    }

    /** The agent enables its right to end other processes only when it needs it. */
    private static boolean endWorker(String guid) {
        if (File.separatorChar == '\\') {
            // The watchdog process reports a missing right.
            var _ = WorkerAccess.obtain();
        }
        return WorkerProcess.end(guid);
    }

    @Override
    public Map<VmId, CompletionStage<Boolean>> guests(ProtectedGuests listed) {
        lastList = listed;
        hypervisor.learn(listed);
        Map<VmId, Boolean> executing = new TreeMap<>();
        Map<VmId, String> identifiers = new TreeMap<>();
        Set<VmId> withoutStorage = new HashSet<>();
        for (GuestStatus guest : listOrFindProcesses(listed)) {
            listed.vmOf(guest).filter(vm -> guest.state().isInMemory()).ifPresent(vm -> {
                // Two guests can pass for a VM only if its identifier was never known.
                executing.merge(vm, guest.state() == GuestState.RUNNING, Boolean::logicalOr);
                identifiers.merge(vm, guest.hypervisorId(), (one, other) -> "");
                if (guest.vitals() == Vitals.STALLED) {
                    withoutStorage.add(vm);
                }
            });
        }
        known = identifiers;
        byProcess = Set.of();
        Map<VmId, String> running = new TreeMap<>(identifiers);
        running.entrySet()
                .removeIf(guest -> guest.getValue().isEmpty() || !executing.getOrDefault(guest.getKey(), false));
        untested.set(Optional.of(running));
        stalled = withoutStorage;
        ended.clear();
        Map<VmId, CompletionStage<Boolean>> found = new TreeMap<>();
        executing.forEach((vm, executes) -> found.put(vm, CompletableFuture.completedStage(executes)));
        return found;
    }

    private List<GuestStatus> listOrFindProcesses(ProtectedGuests listed) {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        var _ = answered.orTimeout(listingOverdue.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionallyAsync(
                        overdue -> {
                            findProcesses(listed);
                            return null;
                        },
                        PortRestraint::inBackground);
        try {
            return hypervisor.guests();
        } catch (HypervisorException e) {
            findProcesses(listed);
            throw e;
        } finally {
            answered.complete(null);
            listingOverdue = LISTING_OVERDUE;
        }
    }

    private void findProcesses(ProtectedGuests listed) {
        Collection<String> identifiers = processes.get();
        Set<VmId> found = new TreeSet<>();
        listed.entries().forEach((vm, entry) -> {
            if (identifiers.stream().anyMatch(entry.identifier()::equalsIgnoreCase)) {
                found.add(vm);
            }
        });
        byProcess = found;
    }

    @Override
    public Set<VmId> foundByProcess() {
        return byProcess;
    }

    /** Returns whether the hypervisor fails, and a complete survey has found no worker process either. May block. */
    boolean isDownWithoutGuests(WorkerProcess.Survey workers) {
        if (!workers.guids().isEmpty() || !workers.problems().isEmpty()) {
            return false;
        }
        try {
            var _ = hypervisor.guests();
            return false;
        } catch (HypervisorException e) {
            return true;
        }
    }

    /** Returns the identifiers of the running guests, if they have been listed since the last call. */
    Optional<Map<VmId, String>> takeRunningGuests() {
        return untested.getAndSet(Optional.empty());
    }

    @Override
    public void hold(VmId vm, Runnable checkPermit) {
        ended.remove(vm);
        if (known.containsKey(vm)) {
            // A guest with a known identifier can be paused without searching all guests.
            hypervisor.learn(VmSpec.of(vm, ANY_MEMORY).knownAs(identifierOf(vm), ""));
        }
        hypervisor.pause(vm, checkPermit);
    }

    @Override
    public void save(VmId vm) {
        if (stalled.contains(vm)) {
            // The memory would go to the storage that has failed, and a save that breaks off may lose it.
            throw new HypervisorException(
                    HypervisorException.Kind.STORAGE_AWAY,
                    "VM '" + vm + "' is not saved while its storage fails",
                    "check the file server");
        }
        hypervisor.control(vm, GuestControl.SAVE);
    }

    @Override
    public boolean endProcess(VmId vm) {
        String identifier = identifierOf(vm);
        boolean hasEnded = !identifier.isEmpty() && endWorker.test(identifier);
        if (hasEnded) {
            ended.add(vm);
        }
        return hasEnded;
    }

    private String identifierOf(VmId vm) {
        return known.getOrDefault(
                vm, lastList.entry(vm).map(ProtectedGuests.Entry::identifier).orElse(""));
    }

    @Override
    public boolean turnOff(VmId vm, boolean evenIfPaused, BooleanSupplier isWanted) {
        if (ended.contains(vm)) {
            // The host may start the process again, and a call that hangs would keep the caller from looking for it.
            return false;
        } else if (!evenIfPaused) {
            return hypervisor.turnOffIfRunning(vm, isWanted);
        }
        hypervisor.turnOff(vm, isWanted);
        return isWanted.getAsBoolean();
    }

    private static void inBackground(Runnable call) {
        Thread thread = new Thread(call, "restraint");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        hypervisor.close();
    }
}
