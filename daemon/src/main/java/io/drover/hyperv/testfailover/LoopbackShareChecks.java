package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.files.MountedShares;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.smb.SmbFileServers;
import io.drover.hyperv.testfailover.AssumptionChecks.Inconclusive;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Checks the file calls of a failover over SMB, on the share that Test-DroverHost.ps1 creates and deletes on this host. */
record LoopbackShareChecks(HypervisorConfig.Hyperv config, FailoverParts parts, AssumptionChecks checks) {
    private static final String SERVER = "localhost";
    private static final String SHARE = "\\\\" + SERVER + "\\drover-self-test";

    /** Large enough for CopyFileEx to work in several parts. */
    private static final int FILE_BYTES = 4 << 20;

    void run() {
        checks.check(Assumption.SHARE_FILES, this::fileCalls);
        checks.check(Assumption.SHARE_HANDLES, this::handles);
    }

    private void requireShare() {
        if (parts.mounts().localPath(SHARE).filter(Files::isDirectory).isEmpty()) {
            throw new Inconclusive(SHARE + " cannot be reached; the Server service may be off");
        }
    }

    private String fileCalls() throws IOException {
        requireShare();
        MountedShares files = new MountedShares(parts.mounts());
        String original = SHARE + "\\original";
        String copy = SHARE + "\\copy";
        String renamed = SHARE + "\\folder\\renamed";
        String cancelled = SHARE + "\\cancelled";
        files.write(original, "replaced");
        files.write(original, "x".repeat(FILE_BYTES));
        files.copy(original, copy);
        files.rename(copy, renamed);
        expect(
                files.size(renamed) == FILE_BYTES
                        && files.stamp(renamed)
                                .digest()
                                .equals(files.stamp(original).digest()),
                "the copy differs from its original");
        expect(refusesRename(files, original, renamed), "a rename replaced another file");
        expect(files.cancelsCopy(original, cancelled), "a cancelled copy ran to its end");
        for (String file : List.of(original, renamed, cancelled, ShareFiles.folderOf(renamed))) {
            files.delete(file);
        }
        return "every call worked on " + SHARE;
    }

    private static boolean refusesRename(ShareFiles files, String file, String existing) throws IOException {
        try {
            files.rename(file, existing);
            return false;
        } catch (ShareException e) {
            if (e.kind() != ShareException.Kind.EXISTS) {
                throw e;
            }
            return true;
        }
    }

    private String handles() throws IOException {
        requireShare();
        if (SmbFileServers.of(config).named(SERVER).isEmpty()) {
            throw new Inconclusive(SmbFileServers.notConfigured(SERVER));
        }
        new ScratchHandles(config, parts).closeNew(SHARE + "\\open", (folder, open) -> {});
        return "an open file was listed and closed";
    }
}
