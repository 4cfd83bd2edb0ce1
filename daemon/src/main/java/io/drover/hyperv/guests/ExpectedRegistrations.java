package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HypervProblem;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tracks registrations that other hosts are about to hand over to this one. In transit, such a VM is a planned VM here.
 * An import destroys planned VMs before it starts and when it fails; if that happens while the VM is being realized,
 * the host may destroy the real VM and its definition. Imports and handovers therefore exclude each other. Thread-safe.
 */
public final class ExpectedRegistrations {
    /** An announced registration starts to arrive within this time or not at all. */
    public static final Duration BEGINNING = Duration.ofSeconds(30);

    /** How long after the announcement a planned VM here is assumed to be the incoming one. */
    private static final Duration COMING = Duration.ofMinutes(3);

    /** How long to wait for a running import; shorter than the source's response timeout. */
    private static final Duration IMPORT_WAIT = Duration.ofSeconds(4);

    private final LongSupplier nanoTime;

    /** When each registration was announced. */
    private final Map<VmId, Long> told = new ConcurrentHashMap<>();

    private final Map<VmId, ReentrantLock> imports = new ConcurrentHashMap<>();

    public ExpectedRegistrations(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Announces a registration, after waiting for any import of the same VM.
     *
     * @throws HypervisorException with {@link Kind#STORAGE_LOCKED} if the import does not finish; the handover must not
     *     start yet
     */
    public void expect(VmId vm) {
        ReentrantLock lock = lock(vm);
        try {
            if (!lock.tryLock(IMPORT_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw locked("cannot await the registration of VM '" + vm + "': it is being imported here just now");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(
                    Kind.FAILED, "cannot await the registration of VM '" + vm + "': interrupted", "try again");
        }
        try {
            told.put(vm, nanoTime.getAsLong());
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a registration was announced and has neither arrived nor been given up on. */
    public boolean isExpected(VmId vm) {
        return told.containsKey(vm);
    }

    public void arrived(VmId vm) {
        told.remove(vm);
    }

    /**
     * Imports a VM unless its registration is in transit.
     *
     * @param isPlanned whether a planned VM exists here that may be the incoming one
     * @throws HypervisorException with {@link Kind#STORAGE_LOCKED} if it is in transit
     */
    public void orElseImport(VmId vm, BooleanSupplier isPlanned, Runnable imported) {
        ReentrantLock lock = lock(vm);
        lock.lock();
        try {
            refuseIfComing(vm, isPlanned);
            told.remove(vm);
            imported.run();
        } finally {
            lock.unlock();
        }
    }

    /** Throws as {@link #orElseImport} does. */
    public void refuseIfComing(VmId vm, BooleanSupplier isPlanned) {
        Long since = told.get(vm);
        long passed = since == null ? Long.MAX_VALUE : nanoTime.getAsLong() - since;
        if (passed < BEGINNING.toNanos() || (passed < COMING.toNanos() && isPlanned.getAsBoolean())) {
            throw locked("cannot start VM '" + vm + "' yet: its registration is on its way here from another host");
        }
    }

    private ReentrantLock lock(VmId vm) {
        return imports.computeIfAbsent(vm, _ -> new ReentrantLock());
    }

    public static HypervisorException locked(String what) {
        return new HypervisorException(Kind.STORAGE_LOCKED, what, HypervProblem.STORAGE_LOCKED.remedy());
    }
}
