package io.drover.model.update;

/**
 * Why a host does not work again after its update.
 *
 * @param why for people, worded to follow "because"
 * @param isFinal whether the host has tried and failed, so that waiting is of no use
 */
public record Shortfall(String why, boolean isFinal) {
    public static Shortfall notYet(String why) {
        return new Shortfall(why, false);
    }

    public static Shortfall failure(String why) {
        return new Shortfall(why, true);
    }
}
