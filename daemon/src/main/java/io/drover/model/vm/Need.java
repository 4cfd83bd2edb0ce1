package io.drover.model.vm;

import java.util.List;

/**
 * Something that a host must have to run a VM.
 *
 * @param anyOf at least one value; a host needs one of them
 */
public record Need(Kind kind, List<String> anyOf) {
    public static final Need GPU_PARTITIONS = new Need(Kind.HARDWARE, List.of("GPU partitions"));
    public static final Need FIBRE_CHANNEL = new Need(Kind.HARDWARE, List.of("Fibre Channel"));

    /** The last version whose configuration is not a .vmcx file. */
    public static final Need XML_CONFIGURATION = new Need(Kind.VERSION, List.of("5.0"));

    /** What the values are. */
    public enum Kind {
        /** A configuration version, such as 9.0. */
        VERSION,
        /** The private key of a guardian of the VM's TPM, by a hash of its signing certificate. */
        GUARDIAN,
        /** The maker of the processors that the VM runs on. It binds the VM only until it stops. */
        PROCESSOR,
        /** A kind of hardware. */
        HARDWARE;

        /** Returns whether a host that does not list it may have it all the same, so that only a start can tell. */
        public boolean mayBeUnlisted() {
            return this == GUARDIAN || this == HARDWARE;
        }
    }

    public Need {
        anyOf = List.copyOf(anyOf);
    }

    /** Says that a host lacks it, worded to follow the host's name. */
    public String lack() {
        String value = String.join(" or ", anyOf);
        return switch (kind) {
            case VERSION -> "cannot run configuration version " + value;
            case GUARDIAN -> "lacks the key of its TPM";
            case PROCESSOR -> "lacks the " + value + " processors on which the VM is running";
            case HARDWARE -> "has no " + value;
        };
    }

    /** Says what to do about a host that lacks it. */
    public String remedy() {
        return switch (kind) {
            case VERSION -> "use a host that has that version, or raise it with: Update-VMVersion";
            case GUARDIAN -> "copy the guardian's two certificates to that host, with their private keys";
            case PROCESSOR -> "move it with a restart";
            case HARDWARE -> "use a host that has the hardware";
        };
    }
}
