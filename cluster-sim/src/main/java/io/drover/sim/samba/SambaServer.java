package io.drover.sim.samba;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.os.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The system's {@code smbd}, in private network, mount and process namespaces. It serves one share to the hosts HV1, HV2
 * and so on. Its processes, links and mounts are removed by {@link #close}, and also if this process is killed.
 *
 * <p>Thread-safe. Methods throw {@link IllegalStateException} if a system command fails.
 */
public final class SambaServer implements AutoCloseable {
    public static final String SHARE = "vms";
    public static final String DOMAIN = "DROVER";

    /** An account that may list and close other clients' handles. */
    public static final String ADMIN = "drover-admin";

    /** An account without that right. */
    public static final String USER = "drover";

    /** The password of all accounts. */
    public static final String PASSWORD = "drover";

    private static final int HOSTS_MAX = 64;

    private final Path share;
    private final SambaSettings settings;
    private final Process supervisor;
    private final String namespacePid;
    private final List<SambaHost> hosts = new ArrayList<>();

    private SambaServer(Path share, SambaSettings settings, Process supervisor, String namespacePid) {
        this.share = share;
        this.settings = settings;
        this.supervisor = supervisor;
        this.namespacePid = namespacePid;
    }

    /** Returns why this machine cannot run the server; empty if it can. */
    public static Optional<String> hindrance() {
        if (!Shell.succeeds("unshare", "--net", "--mount", "true") || !Files.isWritable(Path.of("/dev/fuse"))) {
            return Optional.of("Samba needs Linux and root, for namespaces and FUSE");
        }
        boolean isInstalled = Shell.succeeds("bash", "-c", "hash smbd net setfacl ip")
                && Shell.output("ldconfig", "-p").contains("libfuse.so.2");
        return isInstalled
                ? Optional.empty()
                : Optional.of("Samba needs the packages samba, acl, iproute2 and libfuse2");
    }

    /**
     * Starts the server, and mounts the share for each host.
     *
     * @param workFolder for configuration, logs and mount points; outside the share
     * @param shareFolder becomes writable for all users
     * @param hostCount 1 to 64
     * @throws IOException if the server does not start; nothing is left running
     */
    public static SambaServer start(Path workFolder, Path shareFolder, int hostCount, SambaSettings settings)
            throws IOException {
        if (hostCount < 1 || hostCount > HOSTS_MAX) {
            throw new IllegalArgumentException("hosts: " + hostCount + " (expected: 1 to " + HOSTS_MAX + ")");
        }
        Optional<String> hindrance = hindrance();
        if (hindrance.isPresent()) {
            throw new IOException(hindrance.get());
        }
        Path work = Files.createDirectories(workFolder).toRealPath();
        Path share = Files.createDirectories(shareFolder).toRealPath();
        List<String> names = IntStream.rangeClosed(1, hostCount)
                .mapToObj(number -> "HV" + number)
                .toList();
        SambaConfig.write(work, names, settings);
        Process supervisor = supervise(work, share, hostCount, settings);
        String ready = supervisor.inputReader(StandardCharsets.UTF_8).readLine();
        if (ready == null) {
            throw new IOException("Samba did not start: " + Files.readString(work.resolve("server.log")));
        }
        String[] subnetAndPid = ready.split(" ", -1);
        SambaServer server = new SambaServer(share, settings, supervisor, subnetAndPid[1]);
        try {
            for (int i = 0; i < hostCount; i++) {
                String name = names.get(i);
                HostLink link = new HostLink(server, Integer.parseInt(subnetAndPid[0]), i + 1);
                Path mount = Files.createDirectories(
                        work.resolve("mounts").resolve(name).resolve(SHARE));
                server.hosts.add(new SambaHost(name, link, new LockRegions(i, hostCount), mount, settings.hasLeases()));
            }
            return server;
        } catch (IOException | RuntimeException | LinkageError e) {
            server.close();
            throw e;
        }
    }

    private static Process supervise(Path work, Path share, int hostCount, SambaSettings settings) throws IOException {
        Path script = work.resolve("server.sh");
        try (InputStream source = Objects.requireNonNull(SambaServer.class.getResourceAsStream("server.sh"))) {
            Files.copy(source, script, StandardCopyOption.REPLACE_EXISTING);
        }
        // Detached, the script survives a kill of this process group or tree, and can clean up. "cat" ends with it.
        return new ProcessBuilder(
                        "sh",
                        "-c",
                        "setsid --fork bash \"$0\" \"$@\" | cat",
                        script.toString(),
                        "supervise",
                        work.toString(),
                        share.toString(),
                        Integer.toString(hostCount),
                        Long.toString(settings.capacityBytes()),
                        Long.toString(ProcessHandle.current().pid()))
                .redirectError(work.resolve("server.log").toFile())
                .start();
    }

    public List<SambaHost> hosts() {
        return List.copyOf(hosts);
    }

    /**
     * Finds a host by its name, ignoring case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SambaHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("no host " + name + " (expected: HV1 to HV" + hosts.size() + ")"));
    }

    /** Resizes a share that {@linkplain SambaSettings#withCapacity has a capacity}, so that this many bytes are free. */
    public void setFreeSpace(long bytes) throws IOException {
        if (settings.capacityBytes() == 0) {
            throw new IllegalStateException("only a share with a capacity can be resized");
        }
        FileStore store = Files.getFileStore(share);
        long used = store.getTotalSpace() - store.getUnallocatedSpace();
        // To tmpfs, a size of 0 means unlimited.
        Shell.run("mount", "-o", "remount,size=" + Math.max(1, used + bytes), share.toString());
    }

    /** Runs a command such as {@code smbstatus} in the server's namespaces, and returns its output. */
    @CanIgnoreReturnValue
    public String run(String... command) {
        Stream<String> prefix = Stream.of(
                "nsenter",
                "--target",
                namespacePid,
                "--net",
                "--mount",
                "--pid=/proc/" + namespacePid + "/ns/pid_for_children");
        return Shell.run(Stream.concat(prefix, Stream.of(command)).toArray(String[]::new));
    }

    @Override
    public void close() {
        hosts.forEach(SambaHost::disconnect);
        try {
            supervisor.getOutputStream().close();
        } catch (IOException e) {
            supervisor.destroy();
        }
        supervisor.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
