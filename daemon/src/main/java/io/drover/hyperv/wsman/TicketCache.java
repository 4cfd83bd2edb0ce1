package io.drover.hyperv.wsman;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads expiry times from a ticket cache. The JDK reads caches itself, but reports an expired cache and a missing one
 * alike; this class is used only to tell them apart. Supports MIT formats 3 and 4, up to 1 MiB.
 */
final class TicketCache {
    private static final int FORMAT_3 = 0x0503;
    private static final int FORMAT_4 = 0x0504;
    private static final int SIZE_MAX = 1 << 20;
    private static final int PARTS_MAX = 64;
    private static final String FILE = "FILE:";
    private static final String GRANTING = "krbtgt";

    private final DataInputStream in;
    private final int format;

    private TicketCache(DataInputStream in, int format) {
        this.in = in;
        this.format = format;
    }

    /**
     * Returns when the last ticket-granting ticket in a cache expires.
     *
     * @return empty if there is no such ticket or the file cannot be read
     */
    static Optional<Instant> end(Path file) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (Files.size(file) > SIZE_MAX) {
                return Optional.empty();
            }
            int format = in.readUnsignedShort();
            return format == FORMAT_3 || format == FORMAT_4 ? new TicketCache(in, format).end() : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the JDK's default cache: KRB5CCNAME, else a path based on the user ID. Empty if unknown. */
    static Optional<Path> usual() {
        try {
            String name = System.getenv("KRB5CCNAME");
            if (name != null) {
                return Optional.of(Path.of(
                        name.regionMatches(true, 0, FILE, 0, FILE.length()) ? name.substring(FILE.length()) : name));
            }
            // Only Unix JDKs have this class.
            Class<?> system = Class.forName("com.sun.security.auth.module.UnixSystem");
            Object uid = system.getMethod("getUid")
                    .invoke(system.getDeclaredConstructor().newInstance());
            return Optional.of(Path.of("/tmp/krb5cc_" + uid));
        } catch (InvalidPathException | ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private Optional<Instant> end() throws IOException {
        if (format == FORMAT_4) {
            skip(in.readUnsignedShort());
        }
        var _ = principal();
        Optional<Instant> last = Optional.empty();
        while (true) {
            try {
                Optional<Instant> end = ticket();
                if (end.isPresent() && (last.isEmpty() || end.get().isAfter(last.get()))) {
                    last = end;
                }
            } catch (EOFException e) {
                return last;
            }
        }
    }

    /** Returns the next ticket's expiry, or empty if it is not a ticket-granting ticket. */
    private Optional<Instant> ticket() throws IOException {
        var _ = principal();
        List<String> service = principal();
        // The key: its type, which format 3 has twice, and its bytes.
        skip(format == FORMAT_3 ? 4 : 2);
        skip(in.readInt());
        // Authentication time and start time.
        skip(8);
        long end = Integer.toUnsignedLong(in.readInt());
        // Renewal limit, one byte for whether the ticket is user-to-user, and flags.
        skip(4 + 1 + 4);
        listed();
        listed();
        skip(in.readInt());
        skip(in.readInt());
        return service.size() > 1 && service.get(1).equals(GRANTING)
                ? Optional.of(Instant.ofEpochSecond(end))
                : Optional.empty();
    }

    /** Skips a list of addresses or authorization data. Each entry is a type and its bytes. */
    private void listed() throws IOException {
        int number = parts();
        for (int i = 0; i < number; i++) {
            skip(2);
            skip(in.readInt());
        }
    }

    /** Reads the realm and the name components. */
    private List<String> principal() throws IOException {
        skip(4);
        int number = parts() + 1;
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < number; i++) {
            parts.add(new String(bytes(in.readInt()), StandardCharsets.UTF_8));
        }
        return parts;
    }

    private int parts() throws IOException {
        int number = in.readInt();
        if (number < 0 || number > PARTS_MAX) {
            throw new IOException("no ticket cache: " + number + " parts");
        }
        return number;
    }

    private void skip(int length) throws IOException {
        var _ = bytes(length);
    }

    private byte[] bytes(int length) throws IOException {
        if (length < 0 || length > SIZE_MAX) {
            throw new IOException("no ticket cache: a length of " + length);
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }
}
