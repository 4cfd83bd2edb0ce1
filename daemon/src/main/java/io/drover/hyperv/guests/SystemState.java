package io.drover.hyperv.guests;

import io.drover.model.vm.GuestState;
import java.util.Locale;
import java.util.Set;

/** Interprets WMI v2 EnabledState values, also accepting those of v1. */
final class SystemState {
    /** With this value, OtherEnabledState gives the state as a non-localized string. */
    static final int OTHER = 1;

    static final int ENABLED = 2;
    static final int DISABLED = 3;
    static final int SAVED = 6;
    static final int PAUSED = 9;

    private static final Set<Integer> OFF_NUMBERS = Set.of(DISABLED);
    private static final Set<Integer> SAVED_NUMBERS = Set.of(SAVED, 32769);
    private static final Set<Integer> PAUSED_NUMBERS = Set.of(PAUSED, 32768);
    private static final Set<Integer> LEAVING_NUMBERS = Set.of(4, 32773, 32774);
    private static final Set<String> LEAVING_WORDS =
            Set.of("saving", "savingcritical", "fastsaving", "fastsavingcritical", "stopping", "stoppingcritical");

    private SystemState() {}

    /**
     * Maps to a guest state. A VM not known to be halted counts as running, because it may be running and must not be
     * presumed gone.
     *
     * @param other OtherEnabledState; empty if unknown
     */
    static GuestState of(int enabledState, String other) {
        if (OFF_NUMBERS.contains(enabledState)) {
            return GuestState.OFF;
        } else if (SAVED_NUMBERS.contains(enabledState)) {
            return GuestState.SAVED;
        } else if (PAUSED_NUMBERS.contains(enabledState)) {
            return GuestState.PAUSED;
        }
        return enabledState == OTHER ? ofWord(other) : GuestState.RUNNING;
    }

    private static GuestState ofWord(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "off", "offcritical" -> GuestState.OFF;
            case "saved", "savedcritical", "fastsaved", "fastsavedcritical" -> GuestState.SAVED;
            case "paused", "pausedcritical" -> GuestState.PAUSED;
            default -> GuestState.RUNNING;
        };
    }

    /** Returns whether the VM is being saved or turned off. Neither resumes a VM that was paused. */
    static boolean isLeavingMemory(int enabledState, String other) {
        return LEAVING_NUMBERS.contains(enabledState)
                || (enabledState == OTHER && LEAVING_WORDS.contains(other.toLowerCase(Locale.ROOT)));
    }

    /** Returns whether a state is transitional. */
    static boolean isPassing(int enabledState, String other) {
        return switch (enabledState) {
            case 4, 10, 32770, 32771, 32773, 32774, 32776, 32777 -> true;
            case OTHER ->
                !other.isEmpty()
                        && !other.toLowerCase(Locale.ROOT).endsWith("critical")
                        && ofWord(other) == GuestState.RUNNING
                        && !other.equalsIgnoreCase("running");
            default -> false;
        };
    }
}
