package io.drover.local.guest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A demo guest's serial logs from one or more hosts, joined in the order its processes ran. They show from inside the
 * guest whether it was restarted, whether a tick ran twice or never, and how long it was paused.
 *
 * @param ticks in output order
 * @param boots how many times it booted from its disks
 */
public record SerialLog(List<Tick> ticks, int boots) {
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{8}) ([0-5][0-9])");
    private static final String BOOT = "BOOT";
    private static final int BYTES_READ_MAX = 64 << 20;
    private static final int LINE_BYTES = 12;

    /**
     * A tick.
     *
     * @param counter ticks since the guest's start, from 1
     * @param second of the minute, by the host's clock
     */
    public record Tick(long counter, int second) {}

    /**
     * Two adjacent ticks whose counters are not consecutive.
     *
     * @param before the earlier tick's counter
     * @param after the later tick's counter
     */
    public record Break(long before, long after) {}

    public SerialLog {
        ticks = List.copyOf(ticks);
    }

    /**
     * Reads and joins the last 64 MiB of each log.
     *
     * @param logs oldest process first, since a line may span two logs
     */
    public static SerialLog read(List<Path> logs) throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (Path log : logs) {
            joined.writeBytes(tail(log, BYTES_READ_MAX));
        }
        List<Tick> ticks = new ArrayList<>();
        int boots = 0;
        for (String line : joined.toString(StandardCharsets.US_ASCII).split("\n", -1)) {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                ticks.add(new Tick(Long.parseLong(matcher.group(1), 16), Integer.parseInt(matcher.group(2))));
            } else if (line.equals(BOOT)) {
                boots++;
            }
        }
        return new SerialLog(ticks, boots);
    }

    /** Returns a log's newest tick, reading only its end. */
    public static Optional<Tick> last(Path log) throws IOException {
        String end = new String(tail(log, 3 * LINE_BYTES), StandardCharsets.US_ASCII);
        Matcher matcher = LINE.matcher(end.substring(0, end.lastIndexOf('\n') + 1));
        Optional<Tick> last = Optional.empty();
        while (matcher.find()) {
            last = Optional.of(new Tick(Long.parseLong(matcher.group(1), 16), Integer.parseInt(matcher.group(2))));
        }
        return last;
    }

    /** Returns every missing or repeated tick, including restarts. Empty for an undisturbed guest. */
    public List<Break> breaks() {
        List<Break> breaks = new ArrayList<>();
        for (int i = 1; i < ticks.size(); i++) {
            long before = ticks.get(i - 1).counter();
            long after = ticks.get(i).counter();
            if (after != before + 1) {
                breaks.add(new Break(before, after));
            }
        }
        return breaks;
    }

    private static byte[] tail(Path log, int bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.READ)) {
            long from = Math.max(0, channel.size() - bytes);
            ByteBuffer end = ByteBuffer.allocate((int) Math.min(bytes, channel.size() - from));
            int more = 0;
            while (more >= 0 && end.hasRemaining()) {
                more = channel.read(end, from + end.position());
            }
            byte[] read = new byte[end.position()];
            end.flip().get(read);
            return read;
        }
    }
}
