package io.drover.sim.samba;

import com.hierynomus.msdtyp.AccessMask;
import com.hierynomus.mssmb2.SMB2ShareAccess;
import java.util.EnumSet;
import java.util.Set;

/** The access and sharing mode of a held file. None of them shares write access. */
public enum OpenMode {
    /** Reads and writes, and shares nothing. */
    EXCLUSIVE,
    /** Reads, and lets others read. */
    SHARE_READ,
    /** Reads, and lets others read, rename and delete. */
    SHARE_READ_DELETE;

    Set<AccessMask> access() {
        return this == EXCLUSIVE
                ? EnumSet.of(AccessMask.GENERIC_READ, AccessMask.GENERIC_WRITE)
                : EnumSet.of(AccessMask.GENERIC_READ);
    }

    Set<SMB2ShareAccess> sharing() {
        return switch (this) {
            case EXCLUSIVE -> EnumSet.noneOf(SMB2ShareAccess.class);
            case SHARE_READ -> EnumSet.of(SMB2ShareAccess.FILE_SHARE_READ);
            case SHARE_READ_DELETE -> EnumSet.of(SMB2ShareAccess.FILE_SHARE_READ, SMB2ShareAccess.FILE_SHARE_DELETE);
        };
    }
}
