package io.drover.runtime.host;

import io.drover.config.OwnName;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The networks that this host was in when its agent started. Immutable. */
public final class HostNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(HostNetworks.class);

    private final List<Network> networks;

    /** The host's own address in a network, and how many of its first bits name the network. */
    record Network(InetAddress own, int prefix) {
        boolean contains(InetAddress other) {
            int rest = own.getAddress().length * Byte.SIZE - prefix;
            return other.getAddress().length == own.getAddress().length
                    && new BigInteger(1, own.getAddress())
                            .shiftRight(rest)
                            .equals(new BigInteger(1, other.getAddress()).shiftRight(rest));
        }
    }

    HostNetworks(List<Network> networks) {
        this.networks = List.copyOf(networks);
    }

    /** Asks the system. Finds no network if it does not say. */
    public static HostNetworks find() {
        try {
            return new HostNetworks(NetworkInterface.networkInterfaces()
                    .flatMap(card -> card.getInterfaceAddresses().stream())
                    .filter(each -> !each.getAddress().isLinkLocalAddress())
                    .map(each -> new Network(each.getAddress(), each.getNetworkPrefixLength()))
                    .toList());
        } catch (SocketException e) {
            LOG.warn("the host's networks cannot be listed, so leases use only one: {}", e.toString());
            return new HostNetworks(List.of());
        }
    }

    /** Returns the host's IPv4 addresses, except for loopback. IPv6 addresses often change by themselves. */
    public List<String> addresses() {
        return networks.stream()
                .map(Network::own)
                .filter(own -> own instanceof Inet4Address && !own.isLoopbackAddress())
                .map(InetAddress::getHostAddress)
                .distinct()
                .toList();
    }

    /** Returns whether this host:port is that of another host in one of the networks. Needs no name service. */
    public boolean isNeighbour(String address) {
        return OwnName.literal(address.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", ""))
                .filter(other -> networks.stream().anyMatch(network -> network.contains(other)))
                .filter(other ->
                        networks.stream().noneMatch(network -> network.own().equals(other)))
                .isPresent();
    }
}
