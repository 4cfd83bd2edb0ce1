package io.drover.config;

import java.net.URI;

/** Where a host's WinRM listens, as people write it: {@code NAME}, {@code NAME:5986} or {@code https://NAME:5986}. */
public final class WinRmAddress {
    /** What such an address looks like, for messages. */
    public static final String EXPECTED = "https://NAME:5986, or NAME:5986";

    /** WinRM's port for HTTPS. */
    public static final int HTTPS_PORT = 5986;

    private WinRmAddress() {}

    /**
     * Parses an address.
     *
     * @param isBasic whether the caller uses a password. Plain HTTP is unprotected, so it is accepted only then, and
     *     only to this machine, for tests
     * @throws IllegalArgumentException if the address is malformed or unprotected
     */
    public static URI parse(String given, boolean isBasic) {
        URI read = URI.create(given.contains("://") ? given : "https://" + given);
        boolean isPlain = "http".equals(read.getScheme());
        if (read.getHost() == null || (!isPlain && !"https".equals(read.getScheme()))) {
            throw new IllegalArgumentException("'" + given + "' is not a WinRM address");
        }
        if (isPlain && (!isBasic || !isOwn(read.getHost()))) {
            throw new IllegalArgumentException("'" + given + "' is not encrypted");
        }
        int port = read.getPort() < 0 ? HTTPS_PORT : read.getPort();
        return URI.create(read.getScheme() + "://" + read.getHost() + ":" + port + "/wsman");
    }

    private static boolean isOwn(String host) {
        return host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
    }
}
