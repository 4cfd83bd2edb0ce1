package io.drover.local;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The hypervisor used by a local cluster's nodes. */
public enum LocalHypervisor {
    /** Real guests. */
    QEMU("qemu"),
    /** Guests that only pretend to run. */
    SIMULATED("sim"),
    /** Emulated Hyper-V hosts that run alongside the agents, which treat them as real. */
    HYPERV("hyperv-emulated");

    private final String word;

    LocalHypervisor(String word) {
        this.word = word;
    }

    /** Parses a command-line value. */
    public static Optional<LocalHypervisor> of(String word) {
        return Stream.of(values())
                .filter(each -> each.word.equals(word.toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
