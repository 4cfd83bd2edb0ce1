package io.drover.qemu.qmp;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.platform.polling.MonotonicClock;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A QEMU Machine Protocol (QMP) connection: commands with IDs, responses and events. A dedicated thread connects and
 * reads, so a hung QEMU never blocks a caller past its deadline, and the connection becomes usable when QEMU recovers.
 * Thread-safe.
 */
public final class QmpConnection implements AutoCloseable {
    /** QEMU has no "unlimited" value, so this is 1 TiB per second. */
    public static final long UNLIMITED_BANDWIDTH = 1L << 40;

    private static final Logger LOG = LoggerFactory.getLogger(QmpConnection.class);

    /** The longest known response, the list of machine types, is about 40 KiB. */
    private static final int LINE_BYTES_MAX = 4 << 20;

    private static final int UNANSWERED_MAX = 256;

    private final String label;
    private final SocketChannel channel;
    private final AtomicLong ids = new AtomicLong();
    private final Map<String, Unanswered> unanswered = new ConcurrentHashMap<>();
    private final List<Consumer<QmpEvent>> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Object writing = new Object();

    /** Guarded by {@code writing}; no longer than the answers that are waited for. */
    private final List<ObjectNode> early = new ArrayList<>();

    /** Guarded by {@code writing}. */
    private boolean ready;

    private volatile long answeredAtNanos = MonotonicClock.SYSTEM.nanos();

    /** A command awaiting its response. */
    private record Unanswered(String command, CompletableFuture<JsonNode> answer, long sentAtNanos) {}

    private QmpConnection(String label, SocketChannel channel) {
        this.label = label;
        this.channel = channel;
    }

    /**
     * Starts connecting and returns immediately.
     *
     * @param label the guest's name, for messages
     */
    public static QmpConnection open(String label, Path socket) {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(socket);
        try {
            QmpConnection connection = new QmpConnection(label, SocketChannel.open(StandardProtocolFamily.UNIX));
            Thread.ofPlatform().name("qmp-" + label).daemon().start(() -> connection.run(address));
            return connection;
        } catch (IOException e) {
            throw new HypervisorException(
                    Kind.FAILED, "cannot open a socket for QEMU of " + label, "check the limit of open files", e);
        }
    }

    /** Returns whether the connection is usable, now or once QEMU responds. */
    public boolean isOpen() {
        return !ended.isDone();
    }

    /** Returns whether a command has been waiting for this long, and no other was answered in that time. */
    public boolean isSilentFor(Duration time) {
        long since = MonotonicClock.SYSTEM.nanos() - time.toNanos();
        return answeredAtNanos - since <= 0
                && unanswered.values().stream().anyMatch(asked -> asked.sentAtNanos() - since <= 0);
    }

    /** Returns a future that completes when the connection ends for any reason. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Adds an event listener. It runs on the connection's thread and must not block or run commands. */
    public void listen(Consumer<QmpEvent> listener) {
        listeners.add(listener);
    }

    /** Removes a listener added with {@link #listen}. */
    public void unlisten(Consumer<QmpEvent> listener) {
        listeners.remove(listener);
    }

    /** An empty set of arguments. */
    public static ObjectNode arguments() {
        return Json.object();
    }

    /** Returns a TCP address as QMP takes it. */
    public static ObjectNode address(String host, int port) {
        return Json.object().put("host", host.replaceAll("[\\[\\]]", "")).put("port", Integer.toString(port));
    }

    /** Returns a TCP address in the wrapping that some older QMP commands need. */
    public static ObjectNode wrappedAddress(String host, int port) {
        return Json.object().put("type", "inet").set("data", address(host, port));
    }

    /** Runs a command without arguments. */
    public JsonNode ask(String command, Duration deadline) {
        return ask(command, arguments(), deadline);
    }

    /**
     * Runs a command and waits for the result.
     *
     * @throws HypervisorException if QEMU refuses, times out or is gone
     */
    public JsonNode ask(String command, ObjectNode arguments, Duration deadline) {
        return await(command, send(command, arguments), deadline);
    }

    /** Waits for the answer to an earlier {@link #send}. */
    public JsonNode await(String command, CompletableFuture<JsonNode> answer, Duration deadline) {
        try {
            return answer.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            answer.cancel(false);
            throw new HypervisorException(
                    Kind.UNREACHABLE,
                    "QEMU of VM '" + label + "' has not answered " + command + " for " + deadline.toMillis() + " ms",
                    "check whether the process hangs on its storage",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer.cancel(false);
            throw new HypervisorException(
                    Kind.FAILED,
                    "interrupted while QEMU of VM '" + label + "' was asked to " + command,
                    "try again",
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof HypervisorException known ? known : failure(command, e);
        }
    }

    /** Sends a command. The future may fail with a {@link HypervisorException}; cancelling it drops the response. */
    public CompletableFuture<JsonNode> send(String command, ObjectNode arguments) {
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        if (unanswered.size() >= UNANSWERED_MAX) {
            answer.completeExceptionally(
                    failure(command, new IOException(UNANSWERED_MAX + " commands have not been answered")));
            return answer;
        }
        String id = Long.toString(ids.incrementAndGet());
        unanswered.put(id, new Unanswered(command, answer, MonotonicClock.SYSTEM.nanos()));
        CompletableFuture<JsonNode> unusedCleared = answer.whenComplete((value, failure) -> unanswered.remove(id));
        write(command, id, arguments);
        if (ended.isDone()) { // Pending commands may have been failed just before this one was added.
            answer.completeExceptionally(failure(command, new EOFException("the connection has ended")));
        }
        return answer;
    }

    private void write(String command, String id, ObjectNode arguments) {
        ObjectNode message = Json.object().put("execute", command).put("id", id);
        if (!arguments.isEmpty()) {
            message.set("arguments", arguments);
        }
        try {
            synchronized (writing) {
                if (ready) {
                    writeLine(message);
                } else {
                    early.add(message);
                }
            }
        } catch (IOException e) {
            end(e);
        }
    }

    /** Sends the commands queued before QEMU was ready, in order. */
    private void becomeReady() throws IOException {
        synchronized (writing) {
            ready = true;
            for (ObjectNode message : early) {
                if (unanswered.containsKey(message.path("id").asString(""))) { // Otherwise the caller has given up.
                    writeLine(message);
                }
            }
            early.clear();
        }
    }

    /** Call only while holding {@code writing}, or before other threads can write. */
    private void writeLine(ObjectNode message) throws IOException {
        ByteBuffer line = ByteBuffer.wrap((Json.text(message) + "\n").getBytes(StandardCharsets.UTF_8));
        while (line.hasRemaining()) {
            channel.write(line);
        }
    }

    private void run(UnixDomainSocketAddress address) {
        try {
            channel.connect(address);
            Lines lines = new Lines();
            JsonNode greeting = lines.next();
            if (!greeting.has("QMP")) {
                throw new IOException("not a QEMU: greeting without QMP");
            }
            writeLine(Json.object().put("execute", "qmp_capabilities").put("id", "0"));
            JsonNode first = lines.next();
            while (first.has("event")) {
                first = lines.next();
            }
            if (!first.has("return")) {
                throw new IOException("QEMU refuses its capabilities: "
                        + first.path("error").path("desc").asString(""));
            }
            becomeReady();
            while (true) {
                dispatch(lines.next());
            }
        } catch (IOException | RuntimeException e) {
            end(e);
        }
    }

    private void dispatch(JsonNode message) {
        if (message.has("event")) {
            QmpEvent event = new QmpEvent(message.path("event").asString(""), message.path("data"));
            listeners.forEach(listener -> listener.accept(event));
            return;
        }
        answeredAtNanos = MonotonicClock.SYSTEM.nanos();
        Unanswered asked = unanswered.remove(message.path("id").asString(""));
        if (asked == null) {
            return; // Its caller has stopped waiting.
        }
        if (message.has("return")) {
            asked.answer().complete(message.path("return"));
        } else {
            asked.answer()
                    .completeExceptionally(QemuFailure.of(
                            asked.command() + " VM '" + label + "'",
                            message.path("error").path("desc").asString("unknown error")));
        }
    }

    private void end(Exception cause) {
        if (!ended.complete(null)) {
            return;
        }
        LOG.debug("vm {}: the connection to its QEMU has ended: {}", label, cause.toString());
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("vm {}: closing the connection to its QEMU", label, e);
        }
        unanswered.values().forEach(asked -> asked.answer().completeExceptionally(failure(asked.command(), cause)));
    }

    private HypervisorException failure(String command, Throwable cause) {
        return new HypervisorException(
                Kind.UNREACHABLE,
                "QEMU of VM '" + label + "' cannot be asked to " + command + ": " + cause.getMessage(),
                "check whether its process runs",
                cause);
    }

    @Override
    public void close() {
        end(new EOFException("let go"));
    }

    /** Reads JSON objects, one per line. */
    private final class Lines {
        private final ByteBuffer buffer = ByteBuffer.allocate(8192).limit(0);
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        JsonNode next() throws IOException {
            line.reset();
            while (true) {
                while (buffer.hasRemaining()) {
                    byte next = buffer.get();
                    if (next == '\n') {
                        return Json.read(line.toByteArray());
                    }
                    line.write(next);
                }
                if (line.size() > LINE_BYTES_MAX) {
                    throw new IOException("a line of more than " + LINE_BYTES_MAX + " bytes");
                }
                buffer.clear();
                int read = channel.read(buffer);
                buffer.flip();
                if (read < 0) {
                    throw new EOFException("QEMU has closed the connection");
                }
            }
        }
    }
}
