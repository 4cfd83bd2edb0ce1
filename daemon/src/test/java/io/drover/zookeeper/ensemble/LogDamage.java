package io.drover.zookeeper.ensemble;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.server.persistence.Util;

/** What a failing disk does to a transaction log. */
enum LogDamage {
    FLIPPED_BIT,
    GARBAGE,
    ZEROED_PIECE,
    ZEROED_END,
    TRUNCATION,
    DELETION;

    private static final int PIECE_BYTES = 512;

    /** More than a test writes to one log. ZooKeeper pads each with 64 MiB of zeros. */
    private static final int WRITTEN_BYTES_MAX = 4 << 20;

    /** Damages the written part of a stopped server's log, mostly of the newest. Returns a description. */
    static String inflict(Path serverFolder, Random random) throws IOException {
        List<File> newestFirst = Util.sortDataDir(
                serverFolder.resolve("version-2").toFile().listFiles((folder, name) -> Util.isLogFileName(name)),
                "log",
                false);
        File log = newestFirst.get(Math.min(random.nextInt(4) / 3, newestFirst.size() - 1));
        LogDamage damage = values()[random.nextInt(values().length)];
        int written = writtenBytes(log.toPath());
        int at = (int) (random.nextDouble() * written);
        damage.apply(log, at, written, random);
        return "%s at byte %d of %d in %s".formatted(damage, at, written, log.getName());
    }

    private static int writtenBytes(Path log) throws IOException {
        try (var in = Files.newInputStream(log)) {
            byte[] bytes = in.readNBytes(WRITTEN_BYTES_MAX);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            return end;
        }
    }

    private void apply(File log, int at, int written, Random random) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log, "rw")) {
            file.seek(at);
            switch (this) {
                case FLIPPED_BIT -> {
                    int flipped = file.read() ^ (1 << random.nextInt(Byte.SIZE));
                    file.seek(at);
                    file.write(flipped);
                }
                case GARBAGE -> {
                    byte[] piece = new byte[PIECE_BYTES];
                    random.nextBytes(piece);
                    file.write(piece);
                }
                case ZEROED_PIECE -> file.write(new byte[PIECE_BYTES]);
                case ZEROED_END -> file.write(new byte[written - at]);
                case TRUNCATION -> file.setLength(at);
                case DELETION -> Files.delete(log.toPath());
            }
        }
    }
}
