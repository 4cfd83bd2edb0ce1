package io.drover.hyperv.smb;

import io.drover.config.HypervisorConfig;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The file servers that this agent can call over SMB. Thread-safe. */
public final class SmbFileServers {
    public static final SmbFileServers NONE = new SmbFileServers(Map.of(), false);

    private final Map<String, SmbFileServer> servers = new ConcurrentHashMap<>();
    private final boolean usesWindows;

    private SmbFileServers(Map<String, HypervisorConfig.Hyperv.SmbServer> configured, boolean usesWindows) {
        configured.forEach((name, server) -> servers.put(name, SmbFileServer.of(name, server)));
        this.usesWindows = usesWindows;
    }

    /** Contacts no server. */
    public static SmbFileServers of(HypervisorConfig.Hyperv config) {
        // With mounts, the server names in paths mean nothing on this machine.
        return new SmbFileServers(
                config.smbServers(),
                System.getProperty("os.name").startsWith("Windows")
                        && config.mounts().isEmpty());
    }

    /** Returns a server by its name in paths, in lower case; empty if the agent has no account for it. */
    public Optional<SmbFileServer> named(String name) {
        return Optional.ofNullable(
                usesWindows ? servers.computeIfAbsent(name, SmbFileServer::throughWindows) : servers.get(name));
    }

    /** Explains why {@link #named} finds nothing. */
    public static String notConfigured(String name) {
        return "hypervisor.smbServers has no account for " + name;
    }
}
