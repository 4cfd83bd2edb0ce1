package io.drover.sim.world;

import io.drover.model.GuestStatus;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lists the guests of a simulated hypervisor, truthfully or only in part. */
public final class GuestListings { private final Hypervisor host; private final HypervisorCalls calls;
    private Listing.Extent lists = Listing.Extent.ALL;

GuestListings(Hypervisor host, HypervisorCalls calls) { this.host = host; this.calls = calls; }

    /** Looks at all guests, for a caller. */
    public void look(Program caller, Consumer<Listing> found) {
        int life = caller.life();
        calls.after(calls.quickTime(), () -> {
            if (host.machine.isUp()) {
                Listing seen = listing();
                caller.run(life, () -> found.accept(seen));
            }
        });
    }

    private Listing listing() {
        return switch (lists) {
            case ALL -> new Listing(host.guests(), true);
            case SOME ->
                new Listing(host.guests().stream().filter(guest -> host.dice.chance(0.5)).toList(), false);
            case NONE -> new Listing(List.of(), false);
        };
    }

    /** It names so many of its guests from now on. */
    public void lists(Listing.Extent extent) {
        lists = extent;
    }
}
