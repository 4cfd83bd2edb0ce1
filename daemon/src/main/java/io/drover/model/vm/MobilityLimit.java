package io.drover.model.vm;

/** Something in a VM's definition that limits how it can leave its host, from the strongest to the weakest. */
public enum MobilityLimit {
    ROLE(ProtectionLevel.WATCHED, "it is a role of a Windows failover cluster"),
    PASS_THROUGH_DISK(ProtectionLevel.MOVED, "it has a pass-through disk"),
    ASSIGNED_DEVICE(ProtectionLevel.MOVED, "it has a device of its host (DDA)"),
    /** The only tie that a move can undo, by taking the files along. */
    LOCAL_FILES(ProtectionLevel.MOVED, "its files are on its host's own disks"),
    GPU_PARTITION(ProtectionLevel.PROTECTED, "it has a GPU partition on a host before Windows Server 2025"),
    SHARED_DISK(ProtectionLevel.PROTECTED, "it shares a disk with other VMs");

    private final ProtectionLevel bestProtectionLevel;
    private final String text;

    MobilityLimit(ProtectionLevel bestProtectionLevel, String text) {
        this.bestProtectionLevel = bestProtectionLevel;
        this.text = text;
    }

    /** Returns the most that the cluster can do for such a VM. No tie lets a VM migrate live as it is. */
    public ProtectionLevel bestProtectionLevel() {
        return bestProtectionLevel;
    }

    /** Returns a sentence about the VM. */
    public String text() {
        return text;
    }
}
