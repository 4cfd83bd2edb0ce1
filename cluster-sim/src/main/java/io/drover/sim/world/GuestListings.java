package io.drover.sim.world;

import io.drover.model.report.Survey;
import io.drover.sim.kernel.Program;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lists the guests of a simulated hypervisor, truthfully or only in part. */
public final class GuestListings {
    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private GuestList.Extent lists = GuestList.Extent.ALL;

    GuestListings(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Lists the guests for a caller. */
    public void poll(Program caller, Consumer<GuestList> found) {
        answer(caller, this::listing, found);
    }

    /** Describes the guests for a caller. */
    public void survey(Program caller, Consumer<Survey> found) {
        answer(caller, host.definitions()::survey, found);
    }

    private <T> void answer(Program caller, Supplier<T> question, Consumer<T> found) {
        int life = caller.life();
        calls.after(calls.quickTime(), () -> {
            if (host.machine.isUp()) {
                T seen = question.get();
                caller.run(life, () -> found.accept(seen));
            }
        });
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

    /** Sets how many guests the hypervisor lists from now on. */
    public void lists(GuestList.Extent extent) {
        lists = extent;
    }
}
