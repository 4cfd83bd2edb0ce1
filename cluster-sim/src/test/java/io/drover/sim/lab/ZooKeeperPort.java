package io.drover.sim.lab;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/** Asks a port of a ZooKeeper server on loopback for the server's state. */
final class ZooKeeperPort {
    private ZooKeeperPort() {}

    /** Returns the answer, which has {@code Mode: } if the server serves this caller, or else may begin with {@code refused}. */
    static String answer(SocketFactory sockets, int port) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", port)) {
            socket.getOutputStream().write("srvr\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SSLException | SocketException e) {
            return "refused: " + e;
        }
    }
}
