package io.drover.sim.lab;

import java.util.List;
import java.util.Optional;

/**
 * The ticks observed from the guests.
 *
 * @param guests sorted by name
 */
public record TickObservation(List<Guest> guests) {
    public TickObservation {
        guests = List.copyOf(guests);
    }

    /**
     * The ticks of one guest.
     *
     * @param ticks ticks read
     * @param boots boots from disk
     * @param repeated ticks that repeated or went backwards, because the guest ran twice or was reset
     * @param lost missing ticks, excluding moves
     * @param longestElsewhereNanos the longest gap between consecutive ticks outside moves, which is due to machine
     *     load alone
     * @param moves each switch from one log to another
     */
    public record Guest(
            String vm, long ticks, int boots, int repeated, int lost, long longestElsewhereNanos, List<Move> moves) {
        public Guest {
            moves = List.copyOf(moves);
        }

        /** Returns the longest gap between consecutive ticks across a move. */
        public long longestMoveNanos() {
            return moves.stream().mapToLong(Move::gapNanos).max().orElse(0);
        }
    }

    /**
     * A switch from one log to another.
     *
     * @param before the last tick in the old log
     * @param after the first complete tick in the new log
     * @param gapNanos time between their arrivals
     * @param unwatchedNanos how long the first tick in the new log may have waited for the observer, and so by how much
     *     the gap may be too long
     */
    public record Move(long before, long after, long gapNanos, long unwatchedNanos) {}

    public Optional<Guest> guest(String vm) {
        return guests.stream().filter(guest -> guest.vm().equals(vm)).findFirst();
    }
}
