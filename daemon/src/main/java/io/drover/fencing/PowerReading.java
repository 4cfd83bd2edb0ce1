package io.drover.fencing;

import io.drover.model.node.PowerState;

/**
 * The power state reported by one device, or by all of a node's devices. It was true at some point during the call, so
 * a caller that needs the state after a given time must start the call after that time.
 *
 * @param words which device reported it, or why none did, for operators and without secrets
 */
public record PowerReading(PowerState power, String words) {

    /** Returns an unknown state with the reason. */
    static PowerReading unknown(String words) {
        return new PowerReading(PowerState.UNKNOWN, words);
    }

    /** Whether the power is off, the only answer that proves anything. */
    public boolean isOff() {
        return power == PowerState.OFF;
    }
}
