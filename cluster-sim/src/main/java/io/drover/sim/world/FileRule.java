package io.drover.sim.world;

/** The invariants about a VM's files. The world evaluates them, because only it knows the files' contents and handles. */
public enum FileRule {
    /** The definition matches the disks, and has its own guest state, memory file and all checkpoints. */
    STARTS_FROM_CURRENT_FILES("starts from its current files"),
    /** Nothing deletes the last copy of a current file, or merges a current checkpoint. */
    CURRENT_FILES_ARE_KEPT("current files are kept"),
    /** A large file is copied only if it cannot be renamed. Applies from feature level 7. */
    LARGE_FILES_ARE_RENAMED("large files are renamed"),
    /** Only a full share or denied access selects an import in place. */
    IN_PLACE_FOR_A_REASON("imports in place for a reason"),
    /** No host asks to close the handles of the host that owns a VM and runs it. */
    OWNERS_HANDLES_STAY_OPEN("an owner's handles stay open");

    private final String title;

    FileRule(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
