package io.drover.platform.supervision;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A PID file that also holds the process's start time, so that a reused PID is not mistaken for it.
 *
 * <p>Unix-like systems derive start times from the current clock, so setting the clock shifts them all. The file
 * therefore also holds the start time relative to the system's first process.
 */
public final class ProcessMark {
    /** The system derives the start time from its clock, so it can vary slightly between reads. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /** A Unix-like system's first process, which lives until shutdown. Other systems do not need it. */
    private static final long FIRST = 1;

    private final Path file;

    public ProcessMark(Path file) {
        this.file = file;
    }

    /** Records a process. */
    public void write(ProcessHandle process) throws IOException {
        String start = process.info().startInstant().map(Instant::toString).orElse("");
        String after = afterFirst(process).map(Duration::toString).orElse("");
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.write(draft, List.of(Long.toString(process.pid()), start, after), StandardCharsets.US_ASCII);
        SharedFiles.replace(draft, file);
    }

    /** Returns the recorded process if it is still running. */
    Optional<ProcessHandle> find() throws IOException {
        // Hosts start similar processes at similar times after each boot, so the executable must match this process's.
        return find(process -> executable(process).equals(executable(ProcessHandle.current())));
    }

    private Optional<ProcessHandle> find(Predicate<ProcessHandle> isPlausible) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> lines = SmallFiles.lines(file, StandardCharsets.ISO_8859_1);
        if (lines.size() < 2) {
            return Optional.empty();
        }
        try {
            long pid = Long.parseLong(lines.get(0));
            Instant start = Instant.parse(lines.get(1));
            Optional<Duration> after = lines.size() < 3 || lines.get(2).isEmpty()
                    ? Optional.empty()
                    : Optional.of(Duration.parse(lines.get(2)));
            return ProcessHandle.of(pid)
                    .filter(process -> process.isAlive()
                            && (startedAt(process, start)
                                    || (startedAfter(process, after) && isPlausible.test(process))));
        } catch (NumberFormatException | DateTimeParseException e) {
            // The file is half written, or the system reports no start times, so there is nothing to adopt.
            return Optional.empty();
        }
    }

    /** Returns the recorded process, of any program, if it is still running. It must have been recorded in this boot. */
    public Optional<ProcessHandle> findInSameBoot() throws IOException {
        return find(process -> true);
    }

    /** Forgets the process. */
    public void clear() throws IOException {
        Files.deleteIfExists(file);
    }

    private static boolean startedAt(ProcessHandle process, Instant start) {
        return process.info()
                .startInstant()
                .filter(actual -> Duration.between(start, actual).abs().compareTo(TOLERANCE) <= 0)
                .isPresent();
    }

    /** Both times come from one clock, so their difference is exact. */
    private static boolean startedAfter(ProcessHandle process, Optional<Duration> after) {
        return after.isPresent() && after.equals(afterFirst(process));
    }

    /** Linux marks the path of an executable that an upgrade has replaced. */
    private static Optional<String> executable(ProcessHandle process) {
        return process.info().command().map(path -> path.replace(" (deleted)", ""));
    }

    private static Optional<Duration> afterFirst(ProcessHandle process) {
        Optional<Instant> first =
                ProcessHandle.of(FIRST).flatMap(found -> found.info().startInstant());
        return first.flatMap(from -> process.info().startInstant().map(start -> Duration.between(from, start)));
    }
}
