package io.drover.qemu.files;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.platform.files.LogFile;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.qemu.qmp.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What this host keeps of one guest, in a folder with its {@linkplain VmId#plain plain name} that only its user can read:
 *
 * <pre>
 * spec.json        what it is made of; while this is there, the guest belongs to this host
 * qmp, pid         socket of its QEMU for the agent, and its process number
 * guard            socket of its QEMU for the watchdog process: an agent that hangs keeps its own
 * tty, agent       sockets of its serial port and of its guest agent's channel
 * moved            the disks that have moved on this host since it started, each with its new path
 * serial-N.log     what it said on its serial port, one file for each process; outlives {@link #forget}
 * memory           its memory while it is saved; memory.partial: not complete yet; memory.used: being restored
 * disks            size and last write of its disks when it was saved
 * shut-down        there if the guest has switched itself off
 * start.log        what QEMU said at its start
 * </pre>
 */
public final class GuestFolder {
    private static final Pattern TAP = Pattern.compile("dr[0-9a-f]{11}-[0-9]");
    private static final Logger LOG = LoggerFactory.getLogger(GuestFolder.class);

    /** The number of serial logs kept per guest. */
    static final int SERIAL_LOGS_KEPT = 16;

    private static final Pattern SERIAL_LOG = Pattern.compile("serial-([0-9]{1,9})\\.log");
    private static final Pattern VM_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final String SPEC = "spec.json";
    private static final String SHUT_DOWN = "shut-down";
    private static final String DISKS = "disks";
    private static final String MOVED = "moved";

    /** The longest Unix socket path on Linux (unix(7)), excluding the terminating NUL. */
    private static final int SOCKET_PATH_BYTES_MAX = 107;

    private static final String AGENTS_SOCKET = "qmp";
    private static final String GUARDS_SOCKET = "guard";

    private final VmId vm;
    private final Path path;
    private final String socket;

    private GuestFolder(Path root, VmId vm, String socket) {
        this.vm = vm;
        this.path = root.resolve(vm.plain().value());
        this.socket = socket;
    }

    /** Returns the agent's view of the folder. */
    public static GuestFolder ofAgent(Path root, VmId vm) {
        return new GuestFolder(root, vm, AGENTS_SOCKET);
    }

    /** Returns the watchdog process's view of the folder. */
    public static GuestFolder ofWatchdog(Path root, VmId vm) {
        return new GuestFolder(root, vm, GUARDS_SOCKET);
    }

    /**
     * Validates and creates the root folder for guests.
     *
     * @return its absolute path
     * @throws IllegalArgumentException if it has characters other than letters, digits and {@code . _ - /} (paths below
     *     it appear in shell commands), or is too long for a Unix socket below it
     */
    public static Path root(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        if (!root.toString().matches("[A-Za-z0-9._/-]+")) {
            throw new IllegalArgumentException(
                    "hypervisor directory: '" + root + "' (expected: only letters, digits, '.', '_', '-' and '/')");
        }
        checkSocket(root.resolve("x").resolve(GUARDS_SOCKET), "hypervisor directory");
        try {
            makePrivate(root);
        } catch (IOException e) {
            throw new HypervisorException(
                    Kind.STORAGE_UNREACHABLE,
                    "hypervisor directory: cannot make '" + root + "': " + e.getMessage(),
                    "choose a directory that the agent may write to",
                    e);
        }
        return root;
    }

    /** Returns this host's guests, sorted by name. */
    public static List<VmId> guests(Path root) {
        try (Stream<Path> folders = Files.list(root)) {
            return folders.filter(folder ->
                            VM_NAME.matcher(folder.getFileName().toString()).matches())
                    .filter(folder -> Files.exists(folder.resolve(SPEC)))
                    .map(folder -> nameIn(root, new VmId(folder.getFileName().toString())))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new HypervisorException(
                    Kind.STORAGE_UNREACHABLE,
                    "cannot list the guests in '" + root + "': " + e.getMessage(),
                    "check the hypervisor directory",
                    e);
        }
    }

    /** An alias leads to the same folder, so a guest whose specification is unreadable can still be stopped. */
    private static VmId nameIn(Path root, VmId folder) {
        return folder.mayBeAlias()
                ? ofAgent(root, folder).spec().map(VmSpec::id).orElse(folder)
                : folder;
    }

    /** Returns the QMP socket for this view, the agent's or the watchdog process's. */
    public Path socket() {
        return path.resolve(socket);
    }

    /** Returns all QMP sockets. Each serves one client at a time. */
    public List<Path> sockets() {
        return List.of(path.resolve(AGENTS_SOCKET), path.resolve(GUARDS_SOCKET));
    }

    public Path console() {
        return path.resolve("tty");
    }

    public Path guestAgent() {
        return path.resolve("agent");
    }

    /** Returns the name of a network card's tap. It has at most 15 characters, and differs between agents on one host. */
    public String tap(int card) {
        String digits = UUID.nameUUIDFromBytes(path.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
        return "dr" + digits.replace("-", "").substring(0, 11) + "-" + card;
    }

    /** Returns whether an interface has a name that {@link #tap} gives. */
    public static boolean isTap(String name) {
        return TAP.matcher(name).matches();
    }

    public Path pidFile() {
        return path.resolve("pid");
    }

    /** Returns the file with QEMU's startup output. */
    public Path startLog() {
        return path.resolve("start.log");
    }

    /** Returns the saved memory file. */
    public Path memory() {
        return path.resolve("memory");
    }

    /** Returns the memory file used while a save is in progress. */
    public Path partialMemory() {
        return path.resolve("memory.partial");
    }

    /** Records whether the guest shut itself down, since QEMU then exits and cannot be asked. */
    public void noteShutdown(boolean isShutDown) {
        attempt("note that it has shut down", () -> {
            if (isShutDown) {
                Files.write(path.resolve(SHUT_DOWN), new byte[0]);
            } else {
                Files.deleteIfExists(path.resolve(SHUT_DOWN));
            }
        });
    }

    public boolean isShutDown() {
        return Files.exists(path.resolve(SHUT_DOWN));
    }

    public boolean isSaved() {
        return Files.exists(memory());
    }

    /** Whether any saved memory is here, complete or not. */
    public boolean hasMemory() {
        return isSaved() || Files.exists(partialMemory());
    }

    /** Called before a restored guest runs, after which its saved memory no longer matches its disks. */
    public void setMemoryAside() {
        attempt("set the saved memory aside", () -> {
            Files.move(memory(), usedMemory(), REPLACE_EXISTING);
            DiskFiles.sync(path);
        });
    }

    /** Records the disk state that matches the saved memory. */
    public void noteDisks(VmSpec spec) {
        attempt("note the state of the disks", () -> DiskNotes.write(path.resolve(DISKS), spec));
    }

    /** Returns whether a disk has changed since it was recorded. Unreachable disks count as unchanged. */
    public boolean haveDisksChanged(VmSpec spec) {
        try {
            return DiskNotes.haveChanged(path.resolve(DISKS), spec);
        } catch (IOException e) {
            throw failure("compare the disks", e);
        }
    }

    /** Undoes {@link #setMemoryAside}, because the guest has not run. */
    public void putMemoryBack() {
        attempt("put the saved memory back", () -> Files.move(usedMemory(), memory(), ATOMIC_MOVE));
    }

    /** Deletes saved memory, complete or not. */
    public void dropMemory() {
        attempt("delete the saved memory", () -> {
            Files.deleteIfExists(memory());
            Files.deleteIfExists(partialMemory());
            Files.deleteIfExists(usedMemory());
            Files.deleteIfExists(path.resolve(DISKS));
        });
    }

    private Path usedMemory() {
        return path.resolve("memory.used");
    }

    /** Returns the guest's specification, or empty if it does not belong to this host or the file is unreadable. */
    public Optional<VmSpec> spec() {
        Path file = path.resolve(SPEC);
        try {
            return Files.exists(file) ? Optional.of(SpecFile.read(SmallFiles.bytes(file))) : Optional.empty();
        } catch (IOException e) {
            // The record has the same, and the next start writes the file anew.
            LOG.debug("vm {}: {} cannot be read: {}", vm, file, e.toString());
            return Optional.empty();
        }
    }

    /** Registers the guest on this host. */
    public void keep(VmSpec spec, Instant since) {
        checkSocket(path.resolve(GUARDS_SOCKET), "VM '" + vm + "'");
        attempt("write '" + SPEC + "'", () -> {
            makePrivate(path);
            replace(SPEC, SpecFile.write(spec, since));
        });
    }

    private void replace(String name, byte[] content) throws IOException {
        SharedFiles.keep(path.resolve(name), content);
    }

    /** Returns the new paths of the disks that have moved on this host, by old path. */
    public Map<String, String> movedDisks() {
        Map<String, String> moved = new TreeMap<>();
        if (Files.exists(path.resolve(MOVED))) {
            attempt(
                    "read its moved disks",
                    () -> Json.read(SmallFiles.bytes(path.resolve(MOVED)))
                            .properties()
                            .forEach(disk ->
                                    moved.put(disk.getKey(), disk.getValue().asString(""))));
        }
        return moved;
    }

    /** Notes which disks the guest starts with in place of those on record. */
    public void noteMovedDisks(VmSpec recorded, VmSpec actual) {
        attempt("forget its moved disks", () -> Files.deleteIfExists(path.resolve(MOVED)));
        for (int i = 0; i < recorded.disks().size(); i++) {
            if (!recorded.disks().get(i).equals(actual.disks().get(i))) {
                noteMovedDisk(recorded.disks().get(i), actual.disks().get(i));
            }
        }
    }

    /** Notes that the guest has gone over to a copy of a disk. May be repeated. */
    public void noteMovedDisk(DiskSpec original, DiskSpec copy) {
        spec().ifPresent(spec -> attempt("note a moved disk", () -> {
            ObjectNode moved = Json.object();
            movedDisks().forEach(moved::put);
            moved.put(original.path(), copy.path()).remove(copy.path());
            replace(MOVED, Json.text(moved).getBytes(StandardCharsets.UTF_8));
            replace(SPEC, SpecFile.withDisk(SmallFiles.bytes(path.resolve(SPEC)), original, copy));
        }));
    }

    /** Unregisters the guest but keeps its serial logs. */
    public void forget() {
        attempt("forget it", () -> {
            for (String name : List.of(SPEC, DISKS, MOVED, SHUT_DOWN)) {
                Files.deleteIfExists(path.resolve(name));
            }
            for (Path file :
                    List.of(memory(), partialMemory(), usedMemory(), pidFile(), startLog(), console(), guestAgent())) {
                Files.deleteIfExists(file);
            }
            for (Path each : sockets()) {
                Files.deleteIfExists(each);
            }
            if (Files.isDirectory(path) && serialLogs().isEmpty()) {
                Files.delete(path);
            }
        });
    }

    /** Returns the serial logs, oldest first. */
    public List<Path> serialLogs() {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> serialNumber(file) > 0)
                    .sorted(Comparator.comparingInt(GuestFolder::serialNumber))
                    .toList();
        } catch (IOException e) {
            throw failure("list its serial logs", e);
        }
    }

    /** Returns the log path for a new process and deletes excess old logs. */
    public Path nextSerialLog() {
        List<Path> logs = serialLogs();
        int last = logs.isEmpty() ? 0 : serialNumber(logs.getLast());
        attempt("delete old serial logs", () -> {
            for (Path old : logs.subList(0, Math.max(0, logs.size() + 1 - SERIAL_LOGS_KEPT))) {
                Files.deleteIfExists(LogFile.older(old));
                Files.deleteIfExists(old);
            }
        });
        return path.resolve("serial-" + (last + 1) + ".log");
    }

    private static int serialNumber(Path file) {
        Matcher matcher = SERIAL_LOG.matcher(file.getFileName().toString());
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    private static void checkSocket(Path socket, String what) {
        int bytes = socket.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > SOCKET_PATH_BYTES_MAX) {
            throw new IllegalArgumentException(
                    what + ": the path of its QMP socket '" + socket + "' has " + bytes + " bytes (expected: at most "
                            + SOCKET_PATH_BYTES_MAX + "; choose a shorter hypervisor directory)");
        }
    }

    private static void makePrivate(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private void attempt(String what, FileAction action) {
        try {
            action.run();
        } catch (IOException e) {
            throw failure(what, e);
        }
    }

    private HypervisorException failure(String what, IOException cause) {
        return new HypervisorException(
                Kind.STORAGE_UNREACHABLE,
                "cannot " + what + " of VM '" + vm + "' in '" + path + "': " + cause,
                "check the hypervisor directory",
                cause);
    }

    /** A file operation. */
    private interface FileAction {
        void run() throws IOException;
    }
}
