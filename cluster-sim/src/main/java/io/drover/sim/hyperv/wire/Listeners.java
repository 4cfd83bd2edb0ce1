package io.drover.sim.hyperv.wire;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Opens ports on the loopback interface. */
public final class Listeners {
    private interface Opening<T> {
        T open(InetSocketAddress address) throws IOException;
    }

    static {
        // Without this, an answer's last packet waits 40 ms for the client's delayed ACK. The JDK reads it once.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private Listeners() {}

    /**
     * Opens an HTTP port.
     *
     * @param port 0 for any
     * @throws IOException if the port is unavailable; the message names it
     */
    public static HttpServer plain(int port) throws IOException {
        return plain(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    static HttpServer plain(InetSocketAddress place) throws IOException {
        return open(place, address -> HttpServer.create(address, 0));
    }

    /** Opens an HTTPS port. */
    static HttpsServer secure(InetSocketAddress place) throws IOException {
        return open(place, address -> HttpsServer.create(address, 0));
    }

    private static <T> T open(InetSocketAddress place, Opening<T> opening) throws IOException {
        try {
            return opening.open(place);
        } catch (BindException e) {
            throw new IOException(
                    "port " + place.getPort() + ": " + e.getMessage() + " (expected: a port that is free)", e);
        }
    }
}
