package io.drover.sim.world;

import io.drover.model.report.Survey;
import io.drover.sim.kernel.Program;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lists the guests of a simulated hypervisor, truthfully or only in part. */
public final class GuestListings {
    /** A turn-off waits no longer for a listing, with the default {@code lease.killTime}. */
    private static final long LATE = 399_000_000L;

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private GuestList.Extent lists = GuestList.Extent.ALL;

    /** Until when self-fencing was left without a listing in time, in virtual time. */
    private long missingUntil = Long.MIN_VALUE / 2;

    private long pollDelay;

    GuestListings(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Lists the guests for a caller. */
    public void poll(Program caller, Consumer<GuestList> found) {
        long delay = pollDelay;
        int life = caller.life();
        answer(
                caller,
                this::listing,
                delay == 0 ? found : seen -> calls.after(delay, () -> caller.run(life, () -> found.accept(seen))));
    }

    /** Describes the guests for a caller. */
    public void survey(Program caller, Consumer<Survey> found) {
        answer(caller, host.definitions()::survey, found);
    }

    private <T> void answer(Program caller, Supplier<T> question, Consumer<T> found) {
        int life = caller.life();
        calls.after(calls.queue() + calls.quickTime(), () -> {
            if (host.machine.isUp()) {
                T seen = question.get();
                caller.run(life, () -> found.accept(seen));
            }
        });
    }

    /** Notes that a listing for self-fencing will take this many nanoseconds. */
    void takes(long time) {
        if (time > LATE) {
            missingUntil = Math.max(missingUntil, host.kernel.now() + time);
        }
    }

    void hasFailed() {
        missingUntil = Math.max(missingUntil, host.kernel.now());
    }

    /** Returns whether a listing for self-fencing has failed or been late within this many nanoseconds. */
    public boolean wereMissingWithin(long time) {
        return host.kernel.now() - missingUntil <= time;
    }

    private GuestList listing() {
        return switch (calls.serviceFailure().isPresent() ? GuestList.Extent.NONE : lists) {
            case ALL -> new GuestList(host.guests(), true);
            case SOME ->
                new GuestList(
                        host.guests().stream()
                                .filter(guest -> host.dice.chance(0.5))
                                .toList(),
                        false);
            case NONE -> new GuestList(List.of(), false);
        };
    }

    /** Makes the answers to polls arrive this many nanoseconds after they were true, as on a busy host. */
    public void delayPolls(long delay) {
        pollDelay = delay;
    }

    /** Sets how many guests the hypervisor lists from now on. */
    public void lists(GuestList.Extent extent) {
        lists = extent;
    }
}
