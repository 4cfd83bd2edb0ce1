package io.drover.config;

import java.net.URI;
import java.util.List;

/** Where a host's WinRM listens, as people write it: {@code NAME}, {@code NAME:5986} or {@code https://NAME:5986}. */
public final class WinRmAddress {
    /** What such an address looks like, for messages. */
    public static final String EXPECTED = "https://NAME:5986, or NAME:5986";

    /** WinRM's port for HTTPS. */
    public static final int HTTPS_PORT = 5986;

    private static final int HTTP_PORT = 5985;
    private static final int PORT_MAX = 65_535;

    private WinRmAddress() {}

    /**
     * Returns what an address may mean to a command that can encrypt its messages over HTTP. A bare name means both of
     * Windows' ports, HTTP first. Any port but 5985 means HTTPS, unless the address begins with {@code http://}.
     *
     * @param isHttps whether HTTPS is meant wherever the address has no scheme
     * @throws IllegalArgumentException if the address is malformed
     */
    public static List<URI> meanings(String given, boolean isHttps) {
        URI read = read(given);
        if (isHttps || given.contains("://") || (read.getPort() >= 0 && read.getPort() != HTTP_PORT)) {
            return List.of(endpoint(read.getScheme(), read));
        }
        return read.getPort() < 0
                ? List.of(endpoint("http", read), endpoint("https", read))
                : List.of(endpoint("http", read));
    }

    /**
     * Parses the address of an agent's host, or of a command that needs HTTPS as agents do.
     *
     * @param isBasic whether the caller uses a password. Plain HTTP is unprotected, so it is accepted only then, and
     *     only to this machine, for tests
     * @throws IllegalArgumentException if the address is malformed or unprotected
     */
    public static URI parse(String given, boolean isBasic) {
        URI read = read(given);
        if (read.getScheme().equals("http") && (!isBasic || !isLoopback(read))) {
            throw new IllegalArgumentException("'" + given + "' is not encrypted");
        }
        return endpoint(read.getScheme(), read);
    }

    private static URI read(String given) {
        URI read = URI.create(given.contains("://") ? given : "https://" + given);
        if (read.getHost() == null
                || read.getPort() > PORT_MAX
                || !List.of("http", "https").contains(String.valueOf(read.getScheme()))) {
            throw new IllegalArgumentException("'" + given + "' is not a WinRM address");
        }
        return read;
    }

    private static URI endpoint(String scheme, URI read) {
        int usual = scheme.equals("http") ? HTTP_PORT : HTTPS_PORT;
        return URI.create(
                scheme + "://" + read.getHost() + ":" + (read.getPort() < 0 ? usual : read.getPort()) + "/wsman");
    }

    /** Returns whether an address means this machine, wherever it is used. */
    public static boolean isLoopback(URI address) {
        String host = address.getHost();
        return host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
    }
}
