package io.drover.qemu.files;

import io.drover.model.Certainty;

/** What becomes of the file of a moved disk that the VM's record does not name. Pure. */
sealed interface Disposal {
    /** The file of this side goes, on these findings. */
    record Delete(DiskCopy move, DiskCopy.Side side, Findings findings) implements Disposal {}

    /** It stays until somebody deletes it by hand. */
    record Keep(String why) implements Disposal {}

    /** It stays for now, and is judged again. */
    record Wait(String why) implements Disposal {}

    /**
     * What is known about the two files.
     *
     * @param isReplaced whether the file that the record names has all that the guest wrote to this one
     * @param holdsMore whether this one has what no copy gets: internal snapshots, or a device behind it
     * @param isOtherThere whether the VM's host finds the file that the record names
     * @param isNeededByOthers whether another VM names this one, or has a disk that is built on it
     */
    record Findings(Certainty isReplaced, Certainty holdsMore, Certainty isOtherThere, Certainty isNeededByOthers) {}

    /** Decides about a file that no QEMU has open. */
    static Disposal of(DiskCopy move, DiskCopy.Side side, Findings found) {
        if (found.isReplaced != Certainty.YES) {
            return new Keep("its copy is not known to have all that the guest wrote");
        } else if (found.holdsMore == Certainty.YES) {
            return new Keep("it has snapshots that its copy lacks, or is a device");
        } else if (found.isNeededByOthers == Certainty.YES) {
            return new Keep("another VM needs it");
        } else if (found.isOtherThere != Certainty.YES) {
            return new Wait("the VM's host does not confirm that it has the file on record");
        } else if (found.holdsMore == Certainty.UNKNOWN) {
            return new Wait("it cannot be read");
        } else if (found.isNeededByOthers == Certainty.UNKNOWN) {
            return new Wait("it is not known whether another VM needs it");
        }
        return new Delete(move, side, found);
    }
}
