package io.drover.sim.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** Speaks as much of Redis's protocol as the client uses, on a real socket, and fails on request. */
final class CountingServer implements AutoCloseable {
    /** One permit for each question after the process. */
    final Semaphore greetings = new Semaphore(0);

    /** One permit for each write that was refused. */
    final Semaphore refusals = new Semaphore(0);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private int process;
    private long counter;
    private boolean isStalled;
    private boolean isLoading;

    CountingServer() throws IOException {
        inBackground(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    /** Like a crashed guest, says nothing more on the connections that it had. */
    synchronized void restart(int writesLost) {
        process++;
        counter -= writesLost;
    }

    synchronized void stall(boolean stalled) {
        isStalled = stalled;
        notifyAll();
    }

    synchronized void load(boolean loading) {
        isLoading = loading;
    }

    void hangUp() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        hangUp();
        stall(false);
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket connection = listener.accept();
            connections.add(connection);
            inBackground(() -> serve(connection));
        }
    }

    private void serve(Socket connection) throws IOException, InterruptedException {
        int owner;
        synchronized (this) {
            owner = process;
        }
        BufferedReader requests = new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            connection.getOutputStream().write(answer(request, owner).getBytes(US_ASCII));
        }
    }

    private synchronized String answer(String request, int owner) throws InterruptedException {
        if (request.startsWith("INFO")) {
            greetings.release();
            String text = "# Server\r\nrun_id:" + owner + "\r\ntcp_port:6379\r\n";
            return "$" + text.length() + "\r\n" + text + "\r\n";
        }
        while (isStalled) {
            wait();
        }
        if (owner != process) {
            return "";
        }
        if (isLoading) {
            refusals.release();
            return "-LOADING Redis is loading the dataset in memory\r\n";
        }
        counter++;
        return ":" + counter + "\r\n";
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException ended) {
                // A closed socket is how these threads are told to end.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }
}
