package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.host.ServiceIdentity;
import io.drover.model.node.HostEndpoint;
import io.drover.runtime.host.NetworkHostProbes;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.witness.AbsentHypervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class NetworkHostProbesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final NetworkHostProbes probes = new NetworkHostProbes(new AbsentHypervisor());

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        probes.close();
    }

    private Optional<String> identify(String address) {
        return probes.identify(address).toCompletableFuture().join();
    }

    private EmulatedHosts start(String name, boolean isSecure) throws IOException {
        EmulatedHostsSettings settings =
                EmulatedHostsSettings.usual(folder.resolve(name)).of(2, 0);
        return EmulatedHosts.start(isSecure ? settings.secure() : settings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheHostItselfShowsItsIdentityAndOnlyWhileItHasPower(boolean isSecure) throws IOException {
        try (EmulatedHosts hosts = start("own", isSecure);
                EmulatedHosts others = start("others", isSecure)) {
            probes.learnEndpoints(hosts.endpoint("HV1"), "127.0.0.1");
            HostEndpoint own = await().atMost(LIMIT)
                    .until(probes::ownEndpoints, all -> all.size() == 1)
                    .get(0);

            assertThat(identify(own.address())).contains(own.identity());
            assertThat(identify(Emulated.address(others, "HV2")).orElseThrow()).isNotEqualTo(own.identity());
            hosts.powerOff("HV1");
            assertThat(identify(own.address())).isNotEqualTo(Optional.of(own.identity()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https", "smb"})
    void aFirewallThatOnlyAcceptsConnectionsIsNoAnswer(String scheme) throws IOException {
        try (ServerSocket firewall = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI address = URI.create(scheme + "://localhost:" + firewall.getLocalPort());

            assertThat(ServiceIdentity.read(address, Duration.ofMillis(200))).isEmpty();
        }
    }
}
