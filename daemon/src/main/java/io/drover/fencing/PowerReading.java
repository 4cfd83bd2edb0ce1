package io.drover.fencing;

import io.drover.model.PowerState;

/**
 * What a device, or all devices of a node, answered to the question whether there is power. It was true at some moment
 * between the call and its return, so whoever needs an answer from after a certain moment has to ask after it.
 *
 * @param power the answer
 * @param words who says so, or why nobody does; for people, without a secret
 */
public record PowerReading(PowerState power, String words) {

    /** A reading that says nothing of the power, only why. */
    static PowerReading unknown(String words) {
        return new PowerReading(PowerState.UNKNOWN, words);
    }

    /** Whether it is the one answer that proves something. */
    public boolean isOff() {
        return power == PowerState.OFF;
    }
}
