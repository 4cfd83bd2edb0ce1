package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimClass;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.model.VmSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Closes the files that a dead host has left open, on the file servers that the administrator has named for that. */
public final class FileServers {
    private static final CimClass OPEN_FILE = CimNamespace.SMB.cimClass("MSFT_SmbOpenFile");
    private static final CimClass SHARE = CimNamespace.SMB.cimClass("MSFT_SmbShare");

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
        OrphanedFiles files = new OrphanedFiles(vm);
        int closed = 0;
        for (String name : files.servers()) {
            Supplier<CimSession> server = servers.get(name);
            if (server != null) {
                try (CimSession session = server.get()) {
                    closed += closeOn(new HostCalls(session), name, files);
                }
            }
        }
        return closed;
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

    /** An open file does not name its share, so it is compared by its path on the server. */
    private static int closeOn(HostCalls server, String name, OrphanedFiles files) {
        List<OrphanedFiles.Share> shares = server.list("the shares of the file server", CimQuery.all(SHARE)).stream()
                .map(row -> new OrphanedFiles.Share(text(row, "Name"), text(row, "ScopeName"), text(row, "Path")))
                .toList();
        Map<CimInstance, OrphanedFiles.Orphan> orphans = new LinkedHashMap<>();
        for (CimInstance file : open(server)) {
            files.orphan(name, shares, new OrphanedFiles.Handle(text(file, "ClientUserName"), text(file, "Path")))
                    .ifPresent(orphan -> orphans.put(file, orphan));
        }
        if (orphans.isEmpty()) {
            return 0;
        }
        // Sources disagree on the keys of a handle, so the server is asked how it names each.
        int closed = 0;
        for (CimReference handle : server.references("the open files of the file server", CimQuery.all(OPEN_FILE))) {
            for (Map.Entry<CimInstance, OrphanedFiles.Orphan> orphan : orphans.entrySet()) {
                if (isOf(handle, orphan.getKey())) {
                    forceClose(server, handle, orphan.getValue());
                    closed++;
                }
            }
        }
        return closed;
    }

    private static boolean isOf(CimReference handle, CimInstance file) {
        return handle.key("FileId").isPresent()
                && handle.keys().entrySet().stream()
                        .allMatch(key -> text(file, key.getKey()).equals(key.getValue()));
    }

    private static void forceClose(HostCalls server, CimReference handle, OrphanedFiles.Orphan orphan) {
        server.run(
                "cannot close " + orphan.handle().path() + ", which belongs to " + orphan.recordedFile(),
                CimInvocation.of(handle, "ForceClose").build(),
                HostCalls.CALL);
    }

    private static String text(CimInstance row, String property) {
        return row.text(property).orElse("");
    }
}
