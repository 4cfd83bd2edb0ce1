package io.drover.sim.client;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A TCP connection that carries lines of text. For one thread, but any thread may close it. */
final class LineConnection implements Closeable {
    private static final int LONGEST_LINE = 16 << 10;

    private final Socket socket;
    private final InputStream input;
    private final StringBuilder line = new StringBuilder();

    private LineConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.input = new BufferedInputStream(socket.getInputStream());
    }

    static LineConnection open(InetSocketAddress server, Duration timeout) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setTcpNoDelay(true);
            socket.connect(server, millis(timeout));
            return new LineConnection(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Returns the next line without its end.
     *
     * @throws SocketTimeoutException if nothing arrives for that long; the next call goes on with the same line
     */
    String receive(Duration timeout) throws IOException {
        socket.setSoTimeout(millis(timeout));
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException("the other side closed the connection");
            }
            if (line.length() == LONGEST_LINE) {
                throw new IOException("a line is longer than " + LONGEST_LINE + " bytes");
            }
            line.append((char) next);
        }
        String whole = line.toString().strip();
        line.setLength(0);
        return whole;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** To a socket, zero means for ever. */
    private static int millis(Duration timeout) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, timeout.toMillis()));
    }
}
