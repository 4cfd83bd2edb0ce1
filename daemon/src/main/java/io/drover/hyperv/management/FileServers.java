package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimClass;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimSession;
import io.drover.model.DiskSpec;
import io.drover.model.VmSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Closes the files that a dead host has left open, on the file servers that the administrator has named for that. */
public final class FileServers {
    private static final CimClass OPEN_FILE = CimNamespace.SMB.cimClass("MSFT_SmbOpenFile");
    private static final List<String> KEYS = List.of("ClusterNodeName", "FileId", "ScopeName", "SessionId");
    private static final Pattern UNC = Pattern.compile("\\\\\\\\([^\\\\]+)\\\\[^\\\\]+\\\\(.+)");

    /** What the files of one disk differ in: a checkpoint's GUID, the format, and the endings of change tracking. */
    private static final Pattern ENDING = Pattern.compile("(?:_[0-9a-f-]{36})?\\.a?vhdx?(?:\\.rct|\\.mrt)?$");

    private final Map<String, Supplier<CimSession>> servers;

    /** Takes a way to each server, by its name in paths, in lower case. */
    public FileServers(Map<String, Supplier<CimSession>> servers) {
        this.servers = Map.copyOf(servers);
    }

    /**
     * Closes the handles of the VM's last host on the VM's own files, and no others.
     *
     * @return how many were closed
     */
    int close(VmSpec vm) {
        Map<String, Set<String>> files = new TreeMap<>();
        Stream.concat(Stream.of(vm.definition()), vm.disks().stream().map(DiskSpec::path))
                .map(path -> UNC.matcher(path.toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .forEach(path -> files.computeIfAbsent(path.group(1), unused -> new HashSet<>())
                        .add(stem(path.group(2))));
        int closed = 0;
        for (Map.Entry<String, Set<String>> each : files.entrySet()) {
            Supplier<CimSession> server = servers.get(each.getKey());
            if (server != null) {
                try (CimSession session = server.get()) {
                    closed += close(new HostCalls(session), vm, each.getValue());
                }
            }
        }
        return closed;
    }

    /** A backup may have put a differencing disk on top of the one that is on record. */
    private static String stem(String path) {
        return ENDING.matcher(path).replaceFirst("");
    }

    /** Counts the files that {@link #close} could recognise as a host's. */
    public static long openedByHosts(HostCalls server) {
        return open(server).stream()
                .filter(file -> file.text("ClientUserName").orElse("").endsWith("$"))
                .count();
    }

    private static List<CimInstance> open(HostCalls server) {
        return server.list("the open files of the file server", CimQuery.all(OPEN_FILE));
    }

    private static int close(HostCalls server, VmSpec vm, Set<String> files) {
        // Hyper-V opens files under its host's computer account.
        String account = ("\\" + vm.traits().host() + "$").toLowerCase(Locale.ROOT);
        // The files with the VM's state are named by its GUID.
        String guid = vm.hypervisorId().toLowerCase(Locale.ROOT);
        int closed = 0;
        for (CimInstance file : open(server)) {
            String path = file.text("ShareRelativePath").orElse("").toLowerCase(Locale.ROOT);
            String user = file.text("ClientUserName").orElse("").toLowerCase(Locale.ROOT);
            if (user.endsWith(account) && (files.contains(stem(path)) || (!guid.isEmpty() && path.contains(guid)))) {
                server.run(
                        "cannot close " + path,
                        CimInvocation.of(file.reference(KEYS), "ForceClose").build(),
                        HostCalls.CALL);
                closed++;
            }
        }
        return closed;
    }
}
