package io.drover.qemu.qmp;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.Finding;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Translates QEMU's error messages into exceptions. */
public final class QemuFailure {
    private static final Pattern LOCKED = Pattern.compile("Failed to (get (shared )?\"|lock byte)");

    private QemuFailure() {}

    /**
     * Classifies a QEMU error.
     *
     * @param what the attempted action and its guest
     * @param text QEMU's message
     */
    public static HypervisorException of(String what, String text) {
        String message = "cannot " + what + ": " + text;
        if (LOCKED.matcher(text).find()) {
            return new HypervisorException(
                    Kind.STORAGE_LOCKED, message, "find the QEMU that has the disk open and end it there");
        }
        if (text.contains("No space left on device") || text.contains("Disk quota exceeded")) {
            return new HypervisorException(
                    Kind.STORAGE_FULL, message, "free space on that storage, or raise its quota");
        }
        if (text.contains("Could not open") || text.contains("Could not read") || text.contains("Input/output error")) {
            return new HypervisorException(
                    Kind.STORAGE_UNREACHABLE, message, "check that this host reaches the guest's disks and boot image");
        }
        if (text.contains("Cannot allocate memory") || text.contains("cannot set up guest memory")) {
            return new HypervisorException(Kind.OUT_OF_MEMORY, message, "free memory on this host or choose another");
        }
        return new HypervisorException(Kind.FAILED, message, "see QEMU's error message");
    }

    /** Creates the error for an action that the guest's state does not allow. */
    public static HypervisorException refused(String what, String why, String remedy) {
        return new HypervisorException(Kind.REFUSED, "cannot " + what + ": " + why, remedy);
    }

    /** Throws for the first objection that would make the action fail. */
    public static void refuseFor(String what, List<Finding<String>> objections) {
        for (Finding<String> objection : objections) {
            if (objection.rulesOut()) {
                throw refused(what, objection.text(), objection.remedy());
            }
        }
    }

    /** Creates the error for a file that cannot be read or written. */
    public static HypervisorException ofFile(String what, IOException cause) {
        return new HypervisorException(
                Kind.STORAGE_UNREACHABLE,
                "cannot " + what + ": " + cause,
                "check that the folder has free space and that the agent may write there"
                        + " (ReadWritePaths= under systemd)",
                cause);
    }
}
