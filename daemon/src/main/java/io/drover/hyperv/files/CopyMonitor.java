package io.drover.hyperv.files;

import io.drover.model.text.ByteCount;
import java.io.IOException;

/** Follows, and can cancel, the copying of files that may be as large as a VM's memory. */
public interface CopyMonitor {
    /** For callers that must return promptly. It cancels before the first byte with {@link CopyRequired}. */
    CopyMonitor FORBID = (copiedBytes, totalBytes) -> {
        throw new CopyRequired(totalBytes);
    };

    /** The operation has to be repeated by a caller that can wait for a long copy. */
    final class CopyRequired extends IOException {
        private static final long serialVersionUID = 1L;

        private CopyRequired(long bytes) {
            super(ByteCount.text(bytes) + " cannot be renamed and must be copied");
        }
    }

    /** Called before the first byte and then repeatedly, on any thread. An exception cancels the copy. */
    void progress(long copiedBytes, long totalBytes) throws IOException;
}
