package io.drover.sim.lab;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An earlier release, built from the history of the repository by {@code deploy/testing/releases.sh}.
 *
 * @param jar its daemon, with the libraries beside it
 * @param level its newest functional level; empty for a commit that is no release
 */
record Release(Path jar, OptionalInt level) {
    /** Names a version such as 0.3.0, or a commit. Without it, the latest release is meant. */
    private static final String PROPERTY = "drover.released.version";

    private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);

    /** Builds the chosen release, unless it is in the cache. Takes a folder for the build's output. */
    static Release chosen(Path folder) throws IOException, InterruptedException {
        List<List<String>> releases = call(folder, "releases")
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
        String wanted = System.getProperty(PROPERTY, releases.getLast().getFirst());
        Optional<List<String>> listed = releases.stream()
                .filter(release -> release.getFirst().equals(wanted))
                .findFirst();
        String commit = listed.map(release -> release.get(1)).orElse(wanted);
        try {
            var _ = call(folder, "find_commit", commit);
        } catch (IOException e) {
            if (System.getProperty(PROPERTY) != null) {
                throw new IOException("this clone has no commit " + commit, e);
            }
            // A copy of the sources without their history can pass all else. The report names the skipped test.
            return abort("this clone has no commit " + commit + "; if it is shallow, run: git fetch --unshallow");
        }
        return new Release(
                Path.of(call(folder, "build_release", commit).strip(), "daemon/target/drover-daemon.jar"),
                listed.stream()
                        .mapToInt(release -> Integer.parseInt(release.get(2)))
                        .findFirst());
    }

    private static String call(Path folder, String... function) throws IOException, InterruptedException {
        Path out = folder.resolve("release.out");
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", "source deploy/testing/releases.sh && \"$@\"", "-");
        shell.command().addAll(List.of(function));
        DroverProgram.run(
                shell.directory(new File("..")).redirectOutput(out.toFile()),
                folder.resolve("release.log"),
                BUILD_LIMIT,
                0);
        return Files.readString(out);
    }

    /** Returns the variables that make {@link JavaProcess} start this release. */
    Map<String, String> environment() {
        return Map.of("CLASSPATH", jar.toString());
    }
}
