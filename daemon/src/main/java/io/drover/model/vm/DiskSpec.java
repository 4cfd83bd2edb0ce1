package io.drover.model.vm;

/**
 * A disk of a VM.
 *
 * @param path as the hosts see it
 * @param format raw, qcow2, vhdx or {@link #UEFI_VARIABLES}
 * @param size bytes that the guest sees; 0 if unknown
 * @param stamp names the move that copied the disk to the same path on another host, and so tells the copies apart;
 *     empty if the path alone does
 */
public record DiskSpec(String path, String format, long size, String stamp) {
    /** The format of a QEMU guest's UEFI variables. They count as a disk, so that they go wherever the disks go. */
    public static final String UEFI_VARIABLES = "efivars";

    /** Creates a disk of unknown size. */
    public DiskSpec(String path, String format) {
        this(path, format, 0, "");
    }

    public boolean isUefiVariables() {
        return format.equals(UEFI_VARIABLES);
    }

    public DiskSpec withSize(long bytes) {
        return new DiskSpec(path, format, bytes, stamp);
    }

    /** Returns the disk after a move to another path. */
    public DiskSpec at(String otherPath) {
        return new DiskSpec(otherPath, format, size, "");
    }

    /** Returns the disk as the record names it after a move. */
    public DiskSpec movedTo(StoragePlan plan) {
        if (plan.changesPath(path)) {
            return at(plan.place(path));
        }
        return plan.covers(path) && !plan.stamp().isEmpty() ? new DiskSpec(path, format, size, plan.stamp()) : this;
    }

    /** Whether both name the same file on the same storage. */
    public boolean isSameCopy(DiskSpec other) {
        return path.equals(other.path) && stamp.equals(other.stamp);
    }
}
