package io.drover.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * Checks how a host's advertised name resolves locally. Debian and its derivatives map the machine's name to 127.0.1.1
 * in {@code /etc/hosts}, so a server bound to that name would accept only local connections.
 */
public final class OwnName {
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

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

    /** Returns the address to bind so that others can connect through the given host. */
    public static String listeningFor(String host) {
        return isOnLoopback(host) ? "0.0.0.0" : host;
    }

    /** Whether a host means loopback on every machine. Does no lookup. */
    static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}
