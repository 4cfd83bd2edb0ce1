package io.drover.hyperv.testfailover;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** The result of this host's last conclusive {@link RemovalRehearsal} with each share. Not thread-safe. */
final class RemovalResults {
    private static final String PASSED = "passed on ";
    private static final String FAILED = "failed on ";

    private final StoredProperties stored;
    private Properties byShare;

    RemovalResults(Path dataFolder) {
        stored = new StoredProperties(dataFolder.resolve("rehearsed-removal"));
        byShare = stored.read();
    }

    boolean isEmpty() {
        return byShare.isEmpty();
    }

    /** Returns empty if this build of Windows has not been tried with the share. */
    Optional<Boolean> sparesCheckpoints(String share, String build) {
        String found = byShare.getProperty(share, "");
        return found.equals(FAILED + build)
                ? Optional.of(false)
                : Optional.of(true).filter(_ -> found.equals(PASSED + build));
    }

    void keep(String share, String build, boolean sparesCheckpoints) {
        Properties next = new Properties();
        next.putAll(byShare);
        next.setProperty(share, (sparesCheckpoints ? PASSED : FAILED) + build);
        stored.write(next);
        byShare = next;
    }
}
