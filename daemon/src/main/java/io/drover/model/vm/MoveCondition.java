package io.drover.model.vm;

/** What must hold for a VM to move to a host. The table in docs/vms.md lists them. */
public enum MoveCondition {
    POSSIBLE_OWNER(MoveKind.RESTART),
    MEMORY(MoveKind.RESTART),
    /** The target is not paused, down or quarantined. */
    TARGET_STATE(MoveKind.RESTART),
    PROCESSOR_MAKER(MoveKind.RESTART),
    PROCESSOR_FEATURES(MoveKind.QUICK),
    PROCESSOR_COUNT(MoveKind.RESTART),
    CONFIGURATION_VERSION(MoveKind.RESTART),
    /** The target has each virtual switch, with a link. */
    SWITCH(MoveKind.RESTART),
    /** Neither a disk nor the configuration stays behind on a host's own disks. */
    LOCAL_FILES(MoveKind.RESTART),
    /** Nor does a mounted DVD image. */
    LOCAL_IMAGE(MoveKind.RESTART),
    /** No pass-through disk or assigned device ties the VM to its host. */
    HOST_DEVICE(MoveKind.RESTART),
    /** The target has the GPU partitions and the Fibre Channel that the VM uses. */
    TARGET_HARDWARE(MoveKind.RESTART),
    TPM_KEY(MoveKind.RESTART),
    MIGRATION_ENABLED(MoveKind.LIVE),
    /** Standalone hosts can authenticate to each other, and share a migration network. */
    MIGRATION_PATH(MoveKind.LIVE),
    STORAGE_REACH(MoveKind.RESTART),
    /** No backup, merge or other job is working on the VM. */
    BACKUP(MoveKind.QUICK),
    /** The VM is not paused for its storage. */
    STORAGE_PAUSE(MoveKind.LIVE),
    /** It is known whether a drain migrates a role live, or stops its guest. */
    SAVED_MOVE(MoveKind.RESTART),
    /** Windows accepts the pause of the role's node. */
    PAUSE(MoveKind.RESTART),
    /** The target has no other registration of the VM. */
    OTHER_COPY(MoveKind.RESTART);

    private final MoveKind slightestMove;

    /** Takes the kind of move that asks least of a host, among those that the condition applies to. */
    MoveCondition(MoveKind slightestMove) {
        this.slightestMove = slightestMove;
    }

    /** Returns whether a kind of move depends on this condition. A failover counts as a restart. */
    public boolean appliesTo(MoveKind kind) {
        return slightestMove == MoveKind.RESTART || kind == MoveKind.LIVE || kind == slightestMove;
    }

    /** Returns whether a move can wait for this condition, because a job ends or storage comes back. */
    public boolean isAwaited() {
        return this == BACKUP || this == STORAGE_PAUSE;
    }
}
