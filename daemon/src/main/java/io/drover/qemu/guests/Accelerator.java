package io.drover.qemu.guests;

import java.util.Locale;

/** How QEMU executes guests. A guest moves live only between hosts that have the same. */
public enum Accelerator {
    /** On the host's processor. */
    KVM,
    /** By emulation. */
    TCG;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
