package io.drover.sim.world;

import io.drover.model.GuestStatus;
import java.util.List;

/**
 * What a hypervisor answers when it is asked for its guests.
 *
 * @param guests that it names
 * @param isWhole whether it can be seen to name all that it has; else it says nothing about the others
 */
public record GuestList(List<GuestStatus> guests, boolean isWhole) {
    /** How much a hypervisor says. */
    public enum Extent {
        /** All of its guests. */
        ALL,
        /** Some of them. */
        SOME,
        /** None: it fails, or has just been started anew and has not found them yet. */
        NONE
    }

    /** Copies the list. */
    public GuestList {
        guests = List.copyOf(guests);
    }
}
