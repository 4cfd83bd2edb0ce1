package io.drover.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.OwnName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNetworksTest {
    private final HostNetworks networks =
            new HostNetworks(List.of(network("10.0.1.5", 23), network("127.0.0.1", 8), network("fd00::5", 64)));

    private static HostNetworks.Network network(String own, int prefix) {
        return new HostNetworks.Network(OwnName.literal(own).orElseThrow(), prefix);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.9:7443, true",
        "10.0.2.9:7443, false",
        "10.0.1.5:7443, false",
        "[fd00::6]:7443, true",
        "[fd01::6]:7443, false",
        "hv2.example:7443, false",
        "10.0.1.999:7443, false"
    })
    void aNeighbourIsAnotherHostInOneOfTheNetworks(String address, boolean isNeighbour) {
        assertThat(networks.isNeighbour(address)).isEqualTo(isNeighbour);
    }

    @Test
    void onlyIpv4AddressesOfCardsAreOffered() {
        assertThat(networks.addresses()).containsExactly("10.0.1.5");
    }
}
