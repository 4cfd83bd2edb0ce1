package io.drover.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks how a host's advertised name resolves locally. Debian and its derivatives map the machine's name to 127.0.1.1
 * in {@code /etc/hosts}, so a server bound to that name would accept only local connections.
 */
public final class OwnName {
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    /** Texts that Java reads as an address, or refuses, without asking a name server. */
    private static final Pattern LITERAL = Pattern.compile(
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)|\\p{XDigit}*:[\\p{XDigit}:.]+");

    /** Names and addresses that explicitly mean loopback. */
    private static final Pattern LOOPBACK =
            Pattern.compile("localhost(\\..*)?|127\\.[0-9.]+|::1", Pattern.CASE_INSENSITIVE);

    private OwnName() {}

    /** A name resolver. */
    @FunctionalInterface
    interface Lookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    /**
     * Whether the name resolves to loopback here, so that a server advertised under it must listen on all addresses.
     * The lookup may be slow.
     */
    public static boolean isOnLoopback(String host) {
        return isOnLoopback(host, InetAddress::getByName);
    }

    static boolean isOnLoopback(String host, Lookup names) {
        if (isLoopback(host) || ADDRESS.matcher(host).matches()) {
            return false;
        }
        try {
            return names.find(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            // The later attempt to listen reports the error.
            return false;
        }
    }

    /** Whether a server that is advertised under this name must listen on all addresses. The lookup may be slow. */
    public static boolean needsAllAddresses(String host) {
        return isOnLoopback(host) || hasSeveralAddresses(host);
    }

    /**
     * Windows resolves its own name to all its addresses, of which other hosts may know any one. The lookup may be slow.
     */
    public static boolean hasSeveralAddresses(String host) {
        return !isLoopback(host)
                && addressesOf(host).stream()
                                .filter(each -> !each.contains(":"))
                                .count()
                        > 1;
    }

    /** Returns the address to bind so that others can connect through the given host. */
    public static String listeningFor(String host) {
        return needsAllAddresses(host) ? "0.0.0.0" : host;
    }

    /** Returns the IP address that this text spells, or empty if it is anything else. Does no lookup. */
    public static Optional<InetAddress> literal(String text) {
        try {
            return LITERAL.matcher(text).matches() ? Optional.of(InetAddress.getByName(text)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Returns whether this is a name for an address of one of this host's network cards. The lookup may be slow. */
    public static boolean isOfThisHost(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return !ADDRESS.matcher(host).matches()
                    && !address.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the IP addresses of a host; none if it is unknown. The lookup may be slow. */
    public static Set<String> addressesOf(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException e) {
            return Set.of();
        }
    }

    /** Whether a host means loopback on every machine. Does no lookup. */
    static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}
