package io.drover.disk;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** This host's hardware addresses, which distinguish it from a host with a copy of its disk. */
final class NetworkCards {
    /** This many are enough. A host with hundreds of containers has hundreds of addresses. */
    private static final int MOST = 32;

    /** The bit set in software-assigned addresses, which may be copied along with the settings. */
    private static final int LOCAL = 0x02;

    private static final int LEAST_BYTES = 6;

    private NetworkCards() {}

    /** Returns the cards' built-in addresses or, if there are none (as in a VM), those of all interfaces. */
    static SortedSet<String> addresses() {
        try {
            return choose(NetworkInterface.networkInterfaces()
                    .map(NetworkCards::address)
                    .toList());
        } catch (SocketException e) {
            return new TreeSet<>();
        }
    }

    static SortedSet<String> choose(List<byte[]> found) {
        List<byte[]> all = found.stream()
                .filter(address -> address.length >= LEAST_BYTES && !Arrays.equals(address, new byte[address.length]))
                .toList();
        List<byte[]> own =
                all.stream().filter(address -> (address[0] & LOCAL) == 0).toList();
        TreeSet<String> addresses = new TreeSet<>();
        (own.isEmpty() ? all : own)
                .stream()
                        .map(HexFormat.of()::formatHex)
                        .sorted()
                        .distinct()
                        .limit(MOST)
                        .forEach(addresses::add);
        return addresses;
    }

    private static byte[] address(NetworkInterface card) {
        try {
            byte[] address = card.getHardwareAddress();
            return address == null ? new byte[0] : address;
        } catch (SocketException e) {
            // The interface was just removed.
            return new byte[0];
        }
    }
}
