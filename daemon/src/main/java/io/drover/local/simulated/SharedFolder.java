package io.drover.local.simulated;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.DiskUse;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The files shared by one machine's simulated hosts: a folder per node with a file per guest, and a folder of disk
 * locks. All access happens under one cross-process lock.
 */
final class SharedFolder {
    /** The files of earlier versions lack some fields. These are read as empty, zero or the default. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
            .withConfigOverride(
                    List.class, list -> list.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .withConfigOverride(
                    String.class, text -> text.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .addModule(new SimpleModule()
                    .addSerializer(Optional.class, NullSerializer.instance)
                    .addDeserializer(Optional.class, new Always<>(Optional.empty()))
                    .addSerializer(ProtectionLevel.class, NullSerializer.instance)
                    .addDeserializer(ProtectionLevel.class, new Always<>(ProtectionLevel.PROTECTED))
                    .addSerializer(ReadySign.class, NullSerializer.instance)
                    .addDeserializer(ReadySign.class, new Always<>(ReadySign.NONE))
                    .addSerializer(VmTraits.class, NullSerializer.instance)
                    .addDeserializer(VmTraits.class, new Always<>(VmTraits.UNKNOWN))
                    .addSerializer(Duration.class, ToStringSerializer.instance)
                    .addDeserializer(Duration.class, new DurationReader()))
            .build();

    private static final String ENDING = ".json";

    /** On the coarsest file systems, two changes within this time may leave the same timestamp. */
    private static final Duration FILE_TIME_STEP = Duration.ofSeconds(2);

    /** Excludes threads of this process, since a file lock only excludes other processes. */
    private static final Map<Path, ReentrantLock> IN_PROCESS = new ConcurrentHashMap<>();

    private final Path root;
    private final Path disks;
    private final ReentrantLock inProcess;

    /** Caches the last listing's guests by file content, since few change. Guarded by the lock. */
    private Map<String, SimulatedGuest> parsed = Map.of();

    private final Map<NodeId, Polled> polled = new ConcurrentHashMap<>();

    private record Polled(long changedAt, List<SimulatedGuest> guests) {}

    SharedFolder(Path directory) {
        this.root = directory.toAbsolutePath().normalize();
        this.disks = root.resolve(".disks");
        this.inProcess = IN_PROCESS.computeIfAbsent(root, path -> new ReentrantLock());
        try {
            Files.createDirectories(disks);
        } catch (IOException e) {
            throw failure("make", disks, e);
        }
    }

    /** An action that reads or writes files. */
    interface FileAction<T> {
        T run() throws IOException;
    }

    /** Runs an action with exclusive access to the folder across threads and processes. */
    <T> T locked(FileAction<T> action) {
        inProcess.lock();
        try {
            if (inProcess.getHoldCount() > 1) {
                return action.run();
            }
            try (FileChannel channel = FileChannel.open(root.resolve(".lock"), CREATE, WRITE);
                    FileLock lock = channel.lock()) {
                assert lock.isValid();
                return action.run();
            }
        } catch (IOException | JacksonException e) {
            throw failure("use", root, e);
        } finally {
            inProcess.unlock();
        }
    }

    /**
     * Like {@link #guests}, for a caller without the lock. An unchanged folder is not read again, so that the polls of many
     * idle hosts do not queue for the lock. Guests' files are only ever renamed or deleted, which changes the folder's time.
     */
    List<SimulatedGuest> poll(NodeId node) {
        long changedAt = root.resolve(node.value()).toFile().lastModified();
        Polled last = polled.get(node);
        if (last != null && last.changedAt == changedAt) {
            return last.guests;
        }
        boolean isSettled = InstantSource.system().millis() - changedAt > FILE_TIME_STEP.toMillis();
        List<SimulatedGuest> guests = List.copyOf(locked(() -> guests(node)));
        if (isSettled) {
            polled.put(node, new Polled(changedAt, guests));
        }
        return guests;
    }

    /** Returns a node's guests, sorted by name. */
    List<SimulatedGuest> guests(NodeId node) throws IOException {
        Path folder = root.resolve(node.value());
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> file.toString().endsWith(ENDING)).toList();
        }
        List<SimulatedGuest> guests = new ArrayList<>();
        Map<String, SimulatedGuest> next = new HashMap<>();
        for (Path file : files) {
            String text = Files.readString(file);
            SimulatedGuest known = parsed.get(text);
            SimulatedGuest guest = known == null ? JSON.readValue(text, SimulatedGuest.class) : known;
            next.put(text, guest);
            guests.add(guest);
        }
        parsed = next;
        guests.sort(Comparator.comparing(guest -> guest.spec().id()));
        return Collections.unmodifiableList(guests);
    }

    Optional<SimulatedGuest> guest(NodeId node, VmId vm) throws IOException {
        try {
            return Optional.of(JSON.readValue(Files.readAllBytes(file(node, vm)), SimulatedGuest.class));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Writes a guest's file atomically. */
    void keep(NodeId node, SimulatedGuest guest) throws IOException {
        Path file = file(node, guest.spec().id());
        Files.createDirectories(file.getParent());
        Path written = file.resolveSibling(file.getFileName() + ".new");
        Files.write(written, JSON.writeValueAsBytes(guest));
        Files.move(written, file, ATOMIC_MOVE, REPLACE_EXISTING);
    }

    /** Deletes a guest's file. */
    void forget(NodeId node, VmId vm) throws IOException {
        Files.deleteIfExists(file(node, vm));
    }

    /**
     * Locks all disks of a guest for a node, or none.
     *
     * @throws HypervisorException with {@link Kind#STORAGE_LOCKED} if another node or guest has one of them open
     */
    void lockDisks(NodeId node, VmSpec vm) throws IOException {
        String owner = owner(node, vm);
        for (DiskSpec disk : vm.disks()) {
            Optional<String> holder = holder(disk).filter(other -> !other.equals(owner));
            if (holder.isPresent()) {
                throw new HypervisorException(
                        Kind.STORAGE_LOCKED,
                        "cannot open disk '" + disk.path() + "' of VM '" + vm.id() + "' on '" + node + "': "
                                + holder.get() + " has it open",
                        "end the guest that has the disk open");
            }
        }
        for (DiskSpec disk : vm.disks()) {
            if (holder(disk).isEmpty()) {
                Files.writeString(lock(disk), owner, StandardCharsets.UTF_8, CREATE_NEW, WRITE);
            }
        }
    }

    /** Unlocks the disks that a guest of this node has open. */
    void unlockDisks(NodeId node, VmSpec vm) throws IOException {
        for (DiskSpec disk : vm.disks()) {
            if (holder(disk).filter(owner(node, vm)::equals).isPresent()) {
                Files.deleteIfExists(lock(disk));
            }
        }
    }

    DiskUse diskUse(VmSpec vm) throws IOException {
        for (DiskSpec disk : vm.disks()) {
            if (holder(disk).isPresent()) {
                return DiskUse.OPEN;
            }
        }
        return vm.disks().isEmpty() ? DiskUse.UNKNOWN : DiskUse.FREE;
    }

    private Optional<String> holder(DiskSpec disk) throws IOException {
        try {
            return Optional.of(Files.readString(lock(disk), StandardCharsets.UTF_8));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static String owner(NodeId node, VmSpec vm) {
        return "VM '" + vm.id() + "' of node '" + node + "'";
    }

    private Path lock(DiskSpec disk) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(disk.path().getBytes(StandardCharsets.UTF_8));
            return disks.resolve(HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private Path file(NodeId node, VmId vm) {
        return root.resolve(node.value()).resolve(vm.plain() + ENDING);
    }

    private static HypervisorException failure(String act, Path path, Exception cause) {
        return new HypervisorException(
                Kind.STORAGE_UNREACHABLE,
                "cannot " + act + " '" + path + "': " + cause,
                "check the folder of the simulated hosts",
                cause);
    }

    private static final class DurationReader extends ValueDeserializer<Duration> {

        @Override
        public Duration deserialize(JsonParser parser, DeserializationContext context) {
            return Duration.parse(parser.getString());
        }

        @Override
        public Duration getNullValue(DeserializationContext context) {
            return Duration.ZERO;
        }
    }

    /** Reads a part of a VM's record that a simulated host does not keep, such as its machine or its protection level. */
    private static final class Always<T> extends ValueDeserializer<T> {
        private final T value;

        Always(T value) {
            this.value = value;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) {
            parser.skipChildren();
            return value;
        }

        @Override
        public T getNullValue(DeserializationContext context) {
            return value;
        }
    }
}
