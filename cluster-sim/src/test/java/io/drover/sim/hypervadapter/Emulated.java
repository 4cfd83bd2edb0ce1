package io.drover.sim.hypervadapter;

import io.drover.config.HostPort;
import io.drover.config.HypervisorConfig;
import io.drover.config.WantedSettings;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.management.FileServers;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanAuthentication;
import io.drover.hyperv.wsman.WsmanLimits;
import io.drover.hyperv.wsman.WsmanSettings;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.samba.SambaServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** How the adapter is told of emulated hosts. */
public final class Emulated {
    private Emulated() {}

    static HypervisorConfig.Hyperv config(EmulatedHosts hosts, String name, Path folder) {
        try {
            Path password = Files.writeString(folder.resolve("password"), EmulatedHosts.USER + "\n");
            HypervisorConfig.Hyperv plain = config(hosts.endpoint(name), name, password);
            return hosts.samba().isEmpty()
                    ? plain
                    : withSmbAccount(
                            plain, hosts.mounts(name), "fs", smbAccount(hosts, name, SambaServer.ADMIN, folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HypervisorConfig.Hyperv.SmbServer smbAccount(EmulatedHosts hosts, String name, String user, Path folder)
            throws IOException {
        return new HypervisorConfig.Hyperv.SmbServer(
                new HostPort(hosts.samba().orElseThrow().host(name).serverAddress(), 445),
                SambaServer.DOMAIN + "\\" + user,
                Files.writeString(folder.resolve("smb-password"), SambaServer.PASSWORD + "\n"));
    }

    static HypervisorConfig.Hyperv withSmbAccount(
            HypervisorConfig.Hyperv plain,
            Map<String, Path> mounts,
            String server,
            HypervisorConfig.Hyperv.SmbServer account) {
        return new HypervisorConfig.Hyperv(
                plain.address(),
                plain.login(),
                plain.trustedCertificates(),
                plain.migrationHost(),
                plain.folders(),
                plain.switches(),
                plain.fileServers(),
                plain.liveMigration(),
                mounts,
                Map.of(server, account));
    }

    /** Returns the adapter of a host, which waits on the hosts' clock. */
    static HypervHypervisor adapter(EmulatedHosts hosts, String name, Path folder) {
        HypervisorConfig.Hyperv config = config(hosts, name, folder);
        return HypervHypervisor.of(
                config, FailoverParts.of(new Mounts(config.mounts()), Optional.empty(), hosts.timer()));
    }

    /** The same over a given session, and without the shares. */
    static HypervHypervisor over(EmulatedHosts hosts, CimSession session, String name, Map<String, String> switches) {
        return adapter(session, name, switches, FailoverParts.of(Mounts.NONE, Optional.empty(), hosts.timer()));
    }

    /** Returns an adapter that takes VMs over, as an agent's does. */
    static HypervHypervisor adapter(CimSession session, String name, FailoverParts parts) {
        return adapter(session, name, Map.of(), parts);
    }

    private static HypervHypervisor adapter(
            CimSession session, String name, Map<String, String> switches, FailoverParts parts) {
        return new HypervHypervisor(
                session,
                List.of(EmulatedHosts.SHARE),
                switches,
                Optional.of(name.toLowerCase(Locale.ROOT) + "." + EmulatedHosts.DOMAIN),
                Optional.empty(),
                new FileServers(Map.of()),
                parts);
    }

    /** The file of an agent whose hypervisor is an emulated host, beside the file with its password. */
    static Path agentFile(EmulatedHosts hosts, String name, Path folder) {
        try {
            var _ = Files.writeString(folder.resolve("password"), EmulatedHosts.USER + "\n");
            return Files.writeString(folder.resolve("agent.yaml"), """
                    cluster: test
                    node: node1
                    dataDirectory: data
                    grpc: 127.0.0.1:0
                    zookeeper:
                      connect: 127.0.0.1:2181
                    hypervisor:
                      type: hyperv
                      address: %s
                      authentication: basic
                      user: %s
                      passwordFile: password
                      folders: ['%s']
                      liveMigration:
                        migrations: 3
                    """.formatted(
                            address(hosts, name), EmulatedHosts.USER, EmulatedHosts.SHARE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A host as people name it: without the path of its service. */
    static String address(EmulatedHosts hosts, String name) {
        URI endpoint = hosts.endpoint(name);
        return endpoint.getScheme() + "://" + endpoint.getAuthority();
    }

    private static HypervisorConfig.Hyperv config(URI address, String name, Path password) {
        return new HypervisorConfig.Hyperv(
                address,
                new HypervisorConfig.Hyperv.Login.Basic(EmulatedHosts.USER, password),
                Optional.empty(),
                Optional.of(name.toLowerCase(Locale.ROOT) + "." + EmulatedHosts.DOMAIN),
                List.of(EmulatedHosts.SHARE),
                Map.of(),
                Map.of(),
                Optional.of(WantedSettings.DEFAULTS));
    }

    public static WsmanSettings settings(EmulatedHosts hosts, String name) {
        return new WsmanSettings(
                hosts.endpoint(name),
                new WsmanAuthentication.Basic(EmulatedHosts.USER, EmulatedHosts.USER::toCharArray),
                Optional.empty(),
                true,
                WsmanLimits.USUAL);
    }

    /** Registers a VM that is off, with its files on the share. */
    static void create(EmulatedHosts hosts, String host, VmId name, long memoryMib, String guid) {
        var _ = hosts.host(host)
                .create(new io.drover.sim.hyperv.host.VmTemplate(
                        guid,
                        name.value(),
                        memoryMib,
                        1,
                        EmulatedHosts.SHARE + "\\" + name,
                        EmulatedHosts.SWITCH,
                        true));
    }

    static VmSpec spec(VmId name, long memory, String guid) {
        return VmSpec.of(name, memory).knownAs(guid, "");
    }
}
