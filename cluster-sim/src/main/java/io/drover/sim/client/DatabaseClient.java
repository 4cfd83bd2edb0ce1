package io.drover.sim.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to a Redis server as an application would, and records what that application would notice. On its own thread
 * it holds one TCP connection and increments a counter of its own every 5 ms, one request at a time. It connects
 * again after a break, until it is closed.
 *
 * <p>A silence alone never makes it give up a connection. But TCP retries ever more rarely, and would learn many
 * seconds late that a restarted guest has forgotten the connection. So after a second of silence the client asks on
 * the side whether the server is still the same process.
 *
 * <p>All times are values of {@link System#nanoTime()}. Those of at least the last two million answers, nearly three
 * hours, are kept. Thread-safe.
 */
public final class DatabaseClient implements AutoCloseable {
    /** Where the guest's Redis listens. */
    public static final int PORT = 6379;

    /** The usual time from one request to the next. */
    public static final Duration PACE = Duration.ofMillis(5);

    private static final Duration SUSPICIOUS_SILENCE = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMillis(50);
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(250);
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(2);
    private static final int KEPT_ANSWERS = 4_000_000;

    /**
     * What has happened since the client started.
     *
     * @param acknowledged writes that the server confirmed
     * @param lost confirmed writes that the counter later lacked
     * @param connectionsBroken connections that ended, or that the server forgot, after it had confirmed a write on them
     */
    public record Tally(long acknowledged, long lost, int connectionsBroken) {}

    private final InetSocketAddress server;
    private final Duration pace;
    private final String request = "INCR counter-" + UUID.randomUUID();
    private final Thread writer = new Thread(this::run, "database-client");
    private volatile boolean isClosed;

    private final Object lock = new Object();
    private final AnswerTimes answers = new AnswerTimes(KEPT_ANSWERS);
    private long counter;
    private long acknowledged;
    private long lost;
    private int connectionsBroken;
    private String lastTrouble = "none";

    private DatabaseClient(InetSocketAddress server, Duration pace) {
        this.pace = pace;
        this.server = server;
    }

    /** Starts writing, and returns at once. The server need not be up yet. */
    public static DatabaseClient start(InetSocketAddress server) {
        return start(server, PACE);
    }

    /** Starts writing with another time from one request to the next. */
    public static DatabaseClient start(InetSocketAddress server, Duration pace) {
        DatabaseClient client = new DatabaseClient(server, pace);
        client.writer.setDaemon(true);
        client.writer.start();
        return client;
    }

    /**
     * Waits until a write has been acknowledged after a moment.
     *
     * @throws TimeoutException if none is within {@code timeout}
     */
    public void awaitAnswerAfter(long nanos, Duration timeout) throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (lock) {
            while (!answers.hasAnyAfter(nanos)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new TimeoutException("the database at " + server.getHostString() + ":" + server.getPort()
                            + " acknowledged no write within " + timeout.toMillis() + " ms; last trouble: "
                            + lastTrouble);
                }
                TimeUnit.NANOSECONDS.timedWait(lock, left);
            }
        }
    }

    /**
     * Returns the longest time between two acknowledgements that overlaps a period, in its whole length. A silence
     * that has not ended counts until now. An undisturbed client sees a little more than 5 ms.
     *
     * @throws IllegalArgumentException if the period's answers are no longer kept
     */
    public Duration longestSilence(long fromNanos, long toNanos) {
        synchronized (lock) {
            return answers.longestSilence(fromNanos, toNanos, System.nanoTime());
        }
    }

    /**
     * Returns when writes were acknowledged within a period, in order.
     *
     * @throws IllegalArgumentException if the period's answers are no longer kept
     */
    public long[] answerTimes(long fromNanos, long toNanos) {
        synchronized (lock) {
            return answers.between(fromNanos, toNanos);
        }
    }

    /** Returns the counts so far. A loss shows with the first acknowledgement after it. */
    public Tally tally() {
        synchronized (lock) {
            return new Tally(acknowledged, lost, connectionsBroken);
        }
    }

    /** Stops writing and waits for the thread, a few seconds at most. What was recorded can still be read. */
    @Override
    public void close() {
        isClosed = true;
        try {
            writer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!isClosed) {
            long before = tally().acknowledged();
            try (LineConnection connection = LineConnection.open(server, CONNECT_TIMEOUT)) {
                write(connection, processOf(connection));
            } catch (IOException e) {
                synchronized (lock) {
                    lastTrouble = e.toString();
                    if (acknowledged > before) {
                        connectionsBroken++;
                    }
                }
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private void write(LineConnection connection, String process) throws IOException {
        while (!isClosed) {
            long due = System.nanoTime() + pace.toNanos();
            connection.send(request);
            awaitAnswer(connection, process);
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
        }
    }

    private void awaitAnswer(LineConnection connection, String process) throws IOException {
        Duration timeout = SUSPICIOUS_SILENCE;
        while (!isClosed) {
            try {
                take(connection.receive(timeout), System.nanoTime());
                return;
            } catch (SocketTimeoutException silence) {
                if (hasReplaced(process)) {
                    throw new IOException("the server was restarted", silence);
                }
                timeout = RETRY;
            }
        }
    }

    private void take(String answer, long nanos) throws IOException {
        synchronized (lock) {
            if (answer.startsWith("-")) {
                // Redis refuses writes while it reads its log, for example.
                lastTrouble = answer;
                return;
            }
            long value = number(':', answer);
            lost += Math.max(0, counter + 1 - value);
            counter = value;
            acknowledged++;
            answers.add(nanos);
            lock.notifyAll();
        }
    }

    private boolean hasReplaced(String process) {
        try (LineConnection side = LineConnection.open(server, CONNECT_TIMEOUT)) {
            return !processOf(side).equals(process);
        } catch (IOException unreachable) {
            // That proves nothing: the guest may only be paused.
            return false;
        }
    }

    /** Returns the name that a Redis process draws for itself when it starts. */
    private static String processOf(LineConnection connection) throws IOException {
        connection.send("INFO server");
        long left = number('$', connection.receive(GREETING_TIMEOUT));
        String process = "";
        // The text ends in an empty line. Its length only limits how long that is waited for.
        for (String line = connection.receive(GREETING_TIMEOUT);
                !line.isEmpty() && left > 0;
                line = connection.receive(GREETING_TIMEOUT)) {
            left -= line.length();
            if (line.startsWith("run_id:")) {
                process = line;
            }
        }
        if (process.isEmpty()) {
            throw new IOException("the server names no run_id, as Redis would");
        }
        return process;
    }

    private static long number(char mark, String answer) throws IOException {
        if (answer.indexOf(mark) != 0) {
            throw new IOException("expected '" + mark + "' and a number from Redis, but got: " + answer);
        }
        try {
            return Long.parseLong(answer.substring(1));
        } catch (NumberFormatException e) {
            throw new IOException("expected a number from Redis, but got: " + answer, e);
        }
    }
}
