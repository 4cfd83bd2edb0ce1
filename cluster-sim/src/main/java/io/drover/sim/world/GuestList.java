package io.drover.sim.world;

import io.drover.model.vm.GuestStatus;
import java.util.List;

/**
 * A hypervisor's list of its guests.
 *
 * @param isWhole whether the list is known to be complete; if not, it says nothing about unlisted guests
 */
public record GuestList(List<GuestStatus> guests, boolean isWhole) {
    /** How many guests a hypervisor lists. */
    public enum Extent {
        /** All of its guests. */
        ALL,
        /** Some of them. */
        SOME,
        /** None: the hypervisor is failing, or has just restarted and not found them yet. */
        NONE
    }

    public GuestList {
        guests = List.copyOf(guests);
    }
}
