package io.drover.platform.backup;

import io.drover.platform.files.PrivateFiles;
import io.drover.proto.v1.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The backups that an agent takes by itself, named by their time in UTC. Not thread-safe. */
public record BackupFolder(Path path) {
    static final int KEPT = 48;

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HHmmss'.backup'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Stores a backup unless it equals the newest, so a cluster that has lost its records displaces at most one. */
    public void add(Backup backup, Instant now) throws IOException {
        PrivateFiles.createFolder(path);
        List<Path> newestFirst;
        try (Stream<Path> files = Files.list(path)) {
            newestFirst = files.filter(file -> file.toString().matches(".*T\\d{6}\\.backup"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        if (newestFirst.isEmpty() || !holds(newestFirst.get(0), backup)) {
            BackupFile.write(path.resolve(NAME.format(now)), backup);
            for (Path old : newestFirst.stream().skip(KEPT - 1).toList()) {
                Files.delete(old);
            }
        }
    }

    private static boolean holds(Path file, Backup backup) {
        try {
            return BackupFile.read(file).equals(backup);
        } catch (IOException damaged) {
            return false;
        }
    }
}
