package io.drover.sim.lab;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A syslog server on loopback that keeps its lines. Thread-safe. */
final class SyslogServer implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final DatagramSocket socket;

    SyslogServer() throws IOException {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::receive);
    }

    private void receive() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
                socket.receive(packet);
                lines.add(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            // The socket is closed.
        }
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        socket.close();
    }
}
