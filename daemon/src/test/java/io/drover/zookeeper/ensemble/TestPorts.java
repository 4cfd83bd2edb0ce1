package io.drover.zookeeper.ensemble;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.condition.OS;

/**
 * Ports of loopback for servers that are ended and started again. They lie below those that a system gives to whoever
 * does not ask for a certain one (from 32768 on Linux, from 49152 on Windows), since other tests run beside this one: a
 * port that nobody listens on for a while would sooner or later be given to one of them.
 */
public final class TestPorts {
    private static final int FIRST = 16_384;
    private static final int COUNT = 16_000;

    /** Each process begins elsewhere, and comes to none of its ports twice before it has been to all of them. */
    private static int next = ThreadLocalRandom.current().nextInt(COUNT);

    private TestPorts() {}

    /** So many, all different, of which nobody uses any just now. */
    public static synchronized int[] of(int count) {
        List<Integer> ports = new ArrayList<>();
        for (int tried = 0; tried < COUNT && ports.size() < count; tried++) {
            int port = FIRST + next;
            next = (next + 1) % COUNT;
            if (isFree(port)) {
                ports.add(port);
            }
        }
        if (ports.size() < count) {
            throw new IllegalStateException(
                    "no " + count + " free ports from " + FIRST + " to " + (FIRST + COUNT - 1) + " on loopback");
        }
        return ports.stream().mapToInt(Integer::intValue).toArray();
    }

    /**
     * Binds without listening. A process that another test is just starting holds a copy of the socket for a moment, and
     * a listening copy would block the port.
     */
    private static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            // On Windows, this option would allow binding a port that is in use.
            socket.setReuseAddress(!OS.WINDOWS.isCurrentOs());
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
