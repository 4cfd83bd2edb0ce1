package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.HostPort;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.smb.ComputerAccounts;
import io.drover.hyperv.smb.FileServerNames;
import io.drover.hyperv.smb.SmbFileServer;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.HandleAccess;
import io.drover.sim.samba.OpenMode;
import io.drover.sim.samba.SambaAssumptions;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real Samba servers serve one folder under one name. Each knows only its own handles. */
@Tag("extended")
@Tag("samba")
class ClusteredFileServerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private final List<SambaServer> nodes = new ArrayList<>();
    private SmbFileServer server;

    @BeforeEach
    void start() throws IOException {
        SambaAssumptions.assumeSamba();
        List<InetAddress> addresses = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            nodes.add(SambaServer.start(folder.resolve("node" + i), folder.resolve("share"), 2, SambaSettings.DEFAULT));
            addresses.add(InetAddress.getByName(address(i)));
        }
        server = SmbFileServer.of(
                "fs",
                new HypervisorConfig.Hyperv.SmbServer(
                        new HostPort("fs.drover.test", 445),
                        SambaServer.DOMAIN + "\\" + SambaServer.ADMIN,
                        Files.writeString(folder.resolve("password"), SambaServer.PASSWORD)),
                new FileServerNames(name -> addresses, InetAddress::getHostAddress));
        // Samba starts its RPC server on demand.
        await().atMost(LIMIT).until(() -> server.access(SambaServer.SHARE).status() == HandleAccess.Status.ALLOWED);
    }

    @AfterEach
    void stop() {
        nodes.forEach(SambaServer::close);
    }

    private String address(int node) {
        return nodes.get(node).host("HV2").serverAddress();
    }

    private void hold(int node, String host, String file) throws IOException {
        Files.writeString(folder.resolve("share").resolve(file), "data");
        var _ = nodes.get(node).host(host).hold(file, OpenMode.EXCLUSIVE);
    }

    private ClosedHandles closeFirstHost() {
        nodes.forEach(node -> node.host("HV1").powerOff());
        return server.close(
                Set.of(SambaServer.SHARE), folders -> file -> ComputerAccounts.matches(file.user(), "HV1"), () -> true);
    }

    private String openOn(int node) {
        return nodes.get(node).run("smbstatus", "-L");
    }

    @Test
    void aDeadHostsHandlesAreClosedOnBothNodesAndNoOthers() throws IOException {
        for (int node = 0; node < 2; node++) {
            hold(node, "HV1", "dead-" + node);
            hold(node, "HV2", "live-" + node);
        }

        assertThat(closeFirstHost()).isEqualTo(new ClosedHandles(2, ""));
        assertThat(openOn(0) + openOn(1)).contains("live-0", "live-1").doesNotContain("dead-");
    }

    @Test
    void aNodeWithoutTheRightOrWithoutAnAnswerIsNamedAndTheOtherOneIsServed() throws IOException {
        hold(1, "HV1", "dead-1");
        nodes.get(0).run("net", "sam", "delmem", "BUILTIN\\Administrators", SambaServer.ADMIN);
        await().atMost(LIMIT).until(() -> server.access(SambaServer.SHARE).status() == HandleAccess.Status.DENIED);
        nodes.get(0).host("HV2").setHanging(true);

        ClosedHandles closed = closeFirstHost();

        assertThat(closed.count()).isEqualTo(1);
        assertThat(closed.obstacle()).contains(address(0));
        assertThat(openOn(1)).doesNotContain("dead-");
    }
}
