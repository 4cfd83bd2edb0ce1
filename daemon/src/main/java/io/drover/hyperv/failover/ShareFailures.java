package io.drover.hyperv.failover;

import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.ShareException;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Turns the failures of a share into those of a hypervisor call. */
public final class ShareFailures {

    private ShareFailures() {}

    /** These two have only the file as their message. */
    static String text(IOException failure) {
        if (failure instanceof AccessDeniedException denied) {
            return "the agent's account may not use " + denied.getFile();
        } else if (failure instanceof NoSuchFileException missing) {
            return "the agent does not find " + missing.getFile();
        }
        return String.valueOf(failure.getMessage());
    }

    /** A missing file is unknown: a cached listing may have named it, or the share may be gone. */
    static ShareException.Kind kind(IOException failure) {
        if (failure instanceof ShareException classified) {
            return classified.kind();
        }
        return failure instanceof AccessDeniedException ? ShareException.Kind.DENIED : ShareException.Kind.UNKNOWN;
    }

    public static HypervisorException exception(IOException failure) {
        Kind kind = failure instanceof CopyMonitor.CopyRequired ? Kind.COPYING : Kind.STORAGE_UNREACHABLE;
        return new HypervisorException(kind, text(failure), remedy(failure), failure);
    }

    /** Returns a failure after which a start is retried without counting against the VM. */
    static HypervisorException retryLater(VmId vm, IOException failure) {
        if (failure instanceof CopyMonitor.CopyRequired) {
            return exception(failure);
        }
        Kind kind = switch (kind(failure)) {
            case LOCKED -> Kind.STORAGE_LOCKED;
            case FULL -> Kind.STORAGE_FULL;
            case SLOW, UNREACHABLE, DENIED, OTHER_VOLUME, EXISTS, UNKNOWN -> Kind.STORAGE_AWAY;
        };
        return new HypervisorException(
                kind, "cannot start VM '" + vm + "' yet: " + text(failure), remedy(failure), failure);
    }

    private static String remedy(IOException failure) {
        return switch (kind(failure)) {
            case FULL -> "free some space on the share";
            case SLOW, UNREACHABLE -> "check the file server and the network to it";
            case LOCKED -> HypervProblem.STORAGE_LOCKED.remedy();
            case DENIED, OTHER_VOLUME, EXISTS, UNKNOWN ->
                "check the share, and that the agents' account may modify its files";
        };
    }
}
