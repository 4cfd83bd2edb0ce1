package io.drover.api.events;

import io.drover.model.event.Event;
import io.drover.platform.files.SharedFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores events in {@code events.jsonl}, which rotates to {@code events.1.jsonl} when full. Writes are not synced, so a
 * power cut may lose the last few seconds. Thread-safe; methods block while another thread reads or writes.
 */
final class JournalFiles {
    // Far more than a line.
    private static final int TAIL_BYTES = 64 << 10;

    /** How many events a paging reader holds in memory. */
    private static final int PAGE_EVENTS = 20;

    private final Path current;
    private final Path previous;
    private final long bytesMax;

    /** Length of the current file; negative until the file is known to be intact. */
    private long length = -1;

    /** The rotation count, which is also the current file's number. */
    private long filled;

    /**
     * A position in the files that survives rotation.
     *
     * @param file the file's number
     * @param offset in bytes
     */
    record Place(long file, long offset) {
        /** Where the oldest event is. */
        static final Place FIRST = new Place(Long.MIN_VALUE, 0);
    }

    /**
     * A batch of events.
     *
     * @param next where the following events start; empty at the end
     */
    record Page(List<Event> events, Optional<Place> next) {}

    /**
     * The files in a folder.
     *
     * @param bytesMax length at which a file is full
     */
    JournalFiles(Path folder, long bytesMax) {
        this.current = folder.resolve("events.jsonl");
        this.previous = folder.resolve("events.1.jsonl");
        this.bytesMax = bytesMax;
    }

    /**
     * Creates the folder and truncates a torn last line.
     *
     * @return the number of the last event; 0 if there is none
     */
    synchronized long open() throws IOException {
        repair();
        long last = lastSequence(current);
        return last > 0 ? last : lastSequence(previous);
    }

    synchronized void append(List<Event> events) throws IOException {
        if (length < 0) {
            repair();
        }
        StringBuilder lines = new StringBuilder();
        events.forEach(event -> lines.append(EventLine.write(event)).append('\n'));
        ByteBuffer bytes = ByteBuffer.wrap(lines.toString().getBytes(StandardCharsets.UTF_8));
        if (length > 0 && length + bytes.remaining() > bytesMax) {
            SharedFiles.replace(current, previous);
            length = 0;
            filled++;
        }
        long before = length;
        // Until everything is written the end of the file may be torn.
        length = -1;
        try (FileChannel file = FileChannel.open(
                current, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            int size = bytes.remaining();
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            length = before + size;
        }
    }

    /** Returns up to {@code limit} of the newest events that are wanted, oldest first. */
    synchronized List<Event> read(Predicate<Event> isWanted, int limit) throws IOException {
        ArrayDeque<Event> newest = new ArrayDeque<>();
        for (Path file : List.of(previous, current)) {
            if (Files.exists(file)) {
                collect(file, isWanted, limit, newest);
            }
        }
        return List.copyOf(newest);
    }

    private static void collect(Path file, Predicate<Event> isWanted, int limit, ArrayDeque<Event> newest)
            throws IOException {
        // Avoid Files.newBufferedReader, so that invalid UTF-8 spoils only its own line.
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Optional<Event> event = EventLine.read(line).filter(isWanted);
                if (event.isPresent()) {
                    newest.addLast(event.get());
                    if (newest.size() > limit) {
                        newest.removeFirst();
                    }
                }
            }
        }
    }

    /** Reads a few events from a position, oldest first. If its file is gone, resumes at the oldest event. */
    synchronized Page read(Place from) throws IOException {
        if (from.file < filled - 1) {
            return new Page(List.of(), Optional.of(new Place(filled - 1, 0)));
        }
        Path path = from.file == filled ? current : previous;
        ByteBuffer bytes = ByteBuffer.allocate(TAIL_BYTES);
        if (Files.exists(path)) {
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
                fill(bytes, file, from.offset);
            }
        }
        List<Event> events = new ArrayList<>();
        int end = 0;
        for (int i = 0; i < bytes.position() && events.size() < PAGE_EVENTS; i++) {
            if (bytes.get(i) == '\n') {
                EventLine.read(new String(bytes.array(), end, i - end, StandardCharsets.UTF_8))
                        .ifPresent(events::add);
                end = i + 1;
            }
        }
        // A full buffer with no line break cannot hold a valid line.
        end = end == 0 && !bytes.hasRemaining() ? bytes.position() : end;
        if (end > 0) {
            return new Page(events, Optional.of(new Place(from.file, from.offset + end)));
        }
        return new Page(events, from.file == filled ? Optional.empty() : Optional.of(new Place(filled, 0)));
    }

    private static void fill(ByteBuffer bytes, FileChannel file, long start) throws IOException {
        int read = 0;
        while (bytes.hasRemaining() && read >= 0) {
            read = file.read(bytes, start + bytes.position());
        }
    }

    private Path folder() {
        return Optional.ofNullable(current.getParent()).orElseThrow();
    }

    /** Truncates the file after its last complete line. */
    private void repair() throws IOException {
        Files.createDirectories(folder());
        if (!Files.exists(current)) {
            length = 0;
            return;
        }
        try (FileChannel file = FileChannel.open(current, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = file.size();
            String tail;
            int torn;
            do {
                tail = tail(file, size);
                torn = tail.length() - (tail.lastIndexOf('\n') + 1);
                size -= torn;
            } while (torn > 0 && torn == tail.length());
            if (size < file.size()) {
                file.truncate(size);
            }
            length = size;
        }
    }

    /** Reads only the tail, because reading a full file would noticeably slow the agent's startup. */
    private static long lastSequence(Path path) throws IOException {
        if (!Files.exists(path)) {
            return 0;
        }
        String tail;
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            tail = tail(file, file.size());
        }
        ArrayDeque<Event> newest = new ArrayDeque<>();
        new String(tail.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                .lines()
                .map(EventLine::read)
                .flatMap(Optional::stream)
                .forEach(newest::addLast);
        if (newest.isEmpty()) {
            collect(path, any -> true, 1, newest);
        }
        return newest.stream().mapToLong(Event::sequence).max().orElse(0);
    }

    /** Returns the file's last bytes as one character each, so that text offsets match byte offsets. */
    private static String tail(FileChannel file, long size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(size, TAIL_BYTES));
        long start = size - bytes.capacity();
        fill(bytes, file, start);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
    }
}
