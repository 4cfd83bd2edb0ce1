package io.drover.platform.supervision;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Asks a supervised process to stop. Windows has no signal for that, and a pipe would not outlast the agent. The process
 * writes a file that names it, and the supervisor renames that file, which also works on a full disk. Thread-safe.
 */
public final class StopFile {
    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    private final Path listening;
    private final Path requested;

    /** Takes the process's folder. */
    public StopFile(Path folder) {
        listening = folder.resolve("server.listening");
        requested = folder.resolve("server.stop");
    }

    /** Runs an action on a daemon thread once this process is asked to stop. Earlier requests are discarded. */
    public void listen(Runnable stop) throws IOException {
        boolean _ = SharedFiles.retrying(() -> Files.deleteIfExists(requested));
        new ProcessMark(listening).write(ProcessHandle.current());
        Thread.ofPlatform().name("drover-stop-file").daemon().start(() -> {
            while (!Files.exists(requested)) {
                if (!MonotonicClock.SYSTEM.sleep(POLL_EVERY)) {
                    return;
                }
            }
            stop.run();
        });
    }

    /** Returns false for a process that is still starting, or that an agent up to 0.5.0 has left running. */
    boolean isPolledBy(ProcessHandle process) throws IOException {
        return new ProcessMark(listening)
                .findInSameBoot()
                .filter(found -> found.pid() == process.pid())
                .isPresent();
    }

    /** Asks the process to stop, and returns whether it will notice. */
    boolean request(ProcessHandle process) throws IOException {
        boolean isWatched = isPolledBy(process);
        if (isWatched) {
            SharedFiles.replace(listening, requested);
        }
        return isWatched;
    }
}
