package io.drover.sim.hyperv.storage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.samba.SambaServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A folder that stands in for a file server and the hosts' local drives. {@code \\server\share\x} maps to
 * {@code smb/server/share/x}, and a host's {@code C:\x} to {@code hosts/HOST/C/x}. Its own reading and writing leaves
 * the locks of open files alone. Only {@link #sharingOf} is thread-safe.
 */
public final class SharedStorage {
    private static final String VOLUMES = "C:\\ClusterStorage\\";
    private static final int LINE_MAX = 4096;

    private final Path root;
    private final OpenHandles handles = new OpenHandles();
    private final Set<String> withVolumes = new TreeSet<>();
    private final Set<String> clusterDrives = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private volatile Optional<SambaServer> samba = Optional.empty();

    /** Creates the root folder if it is missing. */
    public SharedStorage(Path root) {
        this.root = root;
        create(root);
    }

    /** Has the hosts reach one folder through a Samba server that shares it. Call it before any file is opened. */
    public void useSamba(SambaServer server, Path share) {
        samba = Optional.of(server);
        handles.connect(server, share);
    }

    public Optional<SambaServer> samba() {
        return samba;
    }

    public Path root() {
        return root;
    }

    /**
     * Resolves a Windows path as a host sees it.
     *
     * @param path absolute, with a drive or a server
     * @throws IllegalArgumentException if the path is not absolute or escapes the folder
     */
    public Path resolve(String host, String path) {
        String slashed = path.replace('\\', '/');
        Path base;
        String rest;
        if (slashed.startsWith("//")) {
            base = root.resolve("smb");
            rest = slashed.substring(2);
        } else if (isOnVolume(path) && withVolumes.contains(host)) {
            base = root.resolve("csv");
            rest = slashed.substring(VOLUMES.length());
        } else if (slashed.matches("[A-Za-z]:/.*")) {
            boolean isOfCluster = withVolumes.contains(host) && clusterDrives.contains(slashed.substring(0, 2));
            base = (isOfCluster
                            ? root.resolve("cluster-disks")
                            : root.resolve("hosts").resolve(host))
                    .resolve(slashed.substring(0, 1).toUpperCase(Locale.ROOT));
            rest = slashed.substring(3);
        } else {
            throw new IllegalArgumentException("path '" + path + "' (expected: with a drive or a server)");
        }
        Path resolved = base.resolve(rest).normalize();
        if (!resolved.startsWith(base)) {
            throw new IllegalArgumentException("path '" + path + "' leads out of its share");
        }
        return resolved;
    }

    /** Returns whether all hosts see the same file at this path. */
    public static boolean isShared(String path) {
        return path.startsWith("\\\\") || isOnVolume(path);
    }

    /** Returns whether a file is not on a host's own drive. */
    public boolean isShared(Path file) {
        return !file.startsWith(root.resolve("hosts"));
    }

    private static boolean isOnVolume(String path) {
        return path.regionMatches(true, 0, VOLUMES, 0, VOLUMES.length());
    }

    /** Gives a host the Cluster Shared Volumes. For any other host, their paths are on its own drive. */
    public void mountVolumes(String host) {
        withVolumes.add(host);
    }

    /** Has a drive, such as {@code E:}, be the same disk for all hosts that have the Cluster Shared Volumes. */
    public void mountDrive(String drive) {
        clusterDrives.add(drive);
    }

    public OpenHandles handles() {
        return handles;
    }

    /** Returns the holds on the files of file servers. */
    public List<OpenHandles.Hold> openOnServers() {
        return handles.all().stream()
                .filter(each -> each.file().startsWith(root.resolve("smb")))
                .toList();
    }

    /** Returns what the hosts leave to others of a file, whose path may lead through a host's mounts. */
    public Sharing sharingOf(Path file) {
        try {
            Path known = root.resolve(root.toRealPath().relativize(file.toRealPath()));
            synchronized (handles) {
                return handles.inPlace(known).map(HeldFile::sharing).orElse(Sharing.FREE);
            }
        } catch (IOException e) {
            return Sharing.FREE;
        }
    }

    public boolean exists(Path file) {
        return Files.isRegularFile(file);
    }

    /** Returns whether a file exists, and is still the one that hosts have opened. */
    public boolean isInPlace(Path file) {
        return handles.held(file).map(HeldFile::isInPlace).orElseGet(() -> exists(file));
    }

    /** Returns all files of one name. */
    public List<Path> filesNamed(String name) {
        return filesUnder(root).stream().filter(each -> each.endsWith(name)).toList();
    }

    /** Lists files without following links. Other programs may rename and delete some meanwhile. */
    public static List<Path> filesUnder(Path folder) {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile()) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    if (file.equals(folder) || !(failure instanceof NoSuchFileException)) {
                        throw failure;
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + folder, e);
        }
        return found;
    }

    /** Writes a whole file, creating it and its parent folders. */
    public void write(Path file, String text) {
        create(parent(file));
        put(file, text, StandardOpenOption.CREATE);
    }

    /** Writes a whole file, if it exists. */
    public void overwrite(Path file, String text) {
        put(file, text, StandardOpenOption.WRITE);
    }

    private void put(Path file, String text, StandardOpenOption option) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            Optional<HeldFile> held = handles.inPlace(file);
            if (held.isPresent()) {
                held.get().content.seek(0);
                held.get().content.write(bytes);
                held.get().content.setLength(bytes.length);
            } else if (option == StandardOpenOption.CREATE || exists(file)) {
                Files.write(file, bytes, option, StandardOpenOption.TRUNCATE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /**
     * Makes an existing file a sparse one that begins with a short text.
     *
     * @param size in bytes; the file is at least as long as the text
     */
    public void overwriteSparse(Path file, String header, long size) {
        byte[] text = header.getBytes(StandardCharsets.UTF_8);
        long length = Math.max(size, text.length);
        byte[] start = Arrays.copyOf(text, (int) Math.min(length, LINE_MAX));
        try {
            Optional<HeldFile> held = handles.inPlace(file);
            if (held.isPresent()) {
                putSparse(held.get().content, start, length);
            } else if (exists(file)) {
                try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
                    putSparse(content, start, length);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    private static void putSparse(RandomAccessFile content, byte[] start, long length) throws IOException {
        content.seek(0);
        content.write(start);
        content.setLength(length);
    }

    /** Like {@link #overwriteSparse}, but creates the file and its parent folders. */
    public void writeSparse(Path file, String header, long size) {
        write(file, header);
        overwriteSparse(file, header, size);
    }

    /** Reads the text at the start of a sparse file, if it exists. */
    public Optional<String> header(Path file) {
        return read(file, LINE_MAX).map(text -> text.split("\0", 2)[0]);
    }

    /** Copies a file, if it exists. A memory file stays sparse. */
    public void copy(Path file, Path target) {
        if (file.toString().endsWith(".vmrs")) {
            header(file)
                    .ifPresent(text -> writeSparse(target, text, file.toFile().length()));
        } else {
            read(file).ifPresent(text -> write(target, text));
        }
    }

    /** Returns whether a file is on a Samba share that has no free space. */
    public boolean isFull(Path file) {
        return samba.isPresent() && file.toFile().getUsableSpace() == 0 && exists(file);
    }

    /** Adds to a file, if it is open or exists. */
    public void append(Path file, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            Optional<HeldFile> held = handles.held(file);
            if (held.isPresent()) {
                held.get().content.seek(held.get().content.length());
                held.get().content.write(bytes);
            } else if (exists(file)) {
                Files.write(file, bytes, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /** Reads a whole file, if it exists. */
    public Optional<String> read(Path file) {
        return read(file, Integer.MAX_VALUE);
    }

    /** Reads only the first line of a file, if it exists. */
    public Optional<String> firstLine(Path file) {
        return read(file, LINE_MAX).map(text -> text.lines().findFirst().orElse(""));
    }

    private Optional<String> read(Path file, int bytesMax) {
        Optional<HeldFile> held = handles.inPlace(file);
        if (held.isEmpty()) {
            return readClosed(file, bytesMax);
        }
        try {
            byte[] bytes = new byte[(int) Math.min(bytesMax, held.get().content.length())];
            held.get().content.seek(0);
            held.get().content.readFully(bytes);
            return Optional.of(new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    static Optional<String> readClosed(Path file, int bytesMax) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            return Optional.of(new String(bytes.readNBytes(bytesMax), StandardCharsets.UTF_8));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /** Closes a file and deletes it, unless another host's handle forbids that. Returns whether it has deleted one. */
    @CanIgnoreReturnValue
    public boolean delete(String host, Path file) {
        try {
            return handles.sharingFor(host, file) == Sharing.FREE && Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        } finally {
            handles.close(host, file);
        }
    }

    private static Path parent(Path file) {
        return Optional.ofNullable(file.getParent()).orElse(file);
    }

    private static void create(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + folder, e);
        }
    }
}
