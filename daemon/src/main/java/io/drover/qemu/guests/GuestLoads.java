package io.drover.qemu.guests;

import io.drover.model.VmId;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Measures the processors that each QEMU keeps busy. Thread-safe. */
public final class GuestLoads {
    private static final long EVERY = Duration.ofSeconds(10).toNanos();

    /** Linux counts in hundredths of a second on every platform. */
    private static final double NANOS_A_TICK = 1e7;

    /** The places of the user and system times among the fields of /proc/PID/stat that follow the name. */
    private static final int USER = 11;

    private static final int SYSTEM = 12;

    private Map<Long, Long> ticksByProcess = Map.of();
    private Map<VmId, Double> loads = Map.of();
    private long measuredAt = MonotonicClock.SYSTEM.nanos() - EVERY;

    /** Returns the loads of the last whole period. A process that is younger than that is left out. */
    public synchronized Map<VmId, Double> of(Map<VmId, ProcessHandle> running) {
        long now = MonotonicClock.SYSTEM.nanos();
        long period = now - measuredAt;
        Map<VmId, Double> next = new HashMap<>(loads);
        next.keySet().retainAll(running.keySet());
        if (period >= EVERY) {
            Map<Long, Long> ticks = new HashMap<>();
            running.forEach((vm, process) -> ticks(process).ifPresent(used -> {
                ticks.put(process.pid(), used);
                Optional.ofNullable(ticksByProcess.get(process.pid()))
                        .ifPresent(before -> next.put(vm, Math.max(0, used - before) * NANOS_A_TICK / period));
            }));
            ticksByProcess = ticks;
            measuredAt = now;
        }
        loads = Map.copyOf(next);
        return loads;
    }

    private static Optional<Long> ticks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Optional.of(Long.parseLong(fields[USER]) + Long.parseLong(fields[SYSTEM]));
        } catch (IOException e) {
            return Optional.empty(); // It has just ended.
        }
    }
}
