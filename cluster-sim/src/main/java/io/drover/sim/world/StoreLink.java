package io.drover.sim.world;

import static io.drover.sim.world.StoreClient.SESSION;

import io.drover.coordination.Coordination;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps a client's session with the simulated ZooKeeper: finds a server, notices its loss, and reconnects. */
final class StoreLink {
    private static final long MILLI = 1_000_000L;
    private static final long POLL_EVERY = SESSION / 6;
    private static final long SILENCE = SESSION * 2 / 3;
    private static final long CONNECT_FASTEST = 20 * MILLI;
    private static final long CONNECT_SLOWEST = 400 * MILLI;
    private final Network network;
    private final Map<Long, Runnable> calls = new LinkedHashMap<>();
    private final List<Consumer<Coordination.Connection>> listeners = new ArrayList<>();
    private final Kernel.@Nullable Periodic looking;

    Coordination.Connection state = Coordination.Connection.LOST;
    int server = -1;

    private int hangUps;

    private long heardAt;
    private long suspendedAt;
    private long seenZxid;
    private Pipe requests;
    Pipe answers;
    private long nextCall = 1;
    private boolean isConnecting;
    boolean isClosed;
    int connection;
    long session;

    private final Kernel kernel;
    private Ensemble ensemble;
    private final Machine host;
    private final Program program;
    private final Dice dice;
    private final Runnable onConnected;
    private final Runnable whileDisconnected;

    StoreLink(World world, Machine host, Dice dice, Runnable onConnected, Runnable whileDisconnected) {
        this.kernel = world.kernel();
        this.ensemble = world.eras().of(host);
        this.network = world.network();
        this.host = host;
        this.program = host.agent();
        this.dice = dice;
        this.onConnected = onConnected;
        this.whileDisconnected = whileDisconnected;
        this.requests = pipe(host.number(), host.number());
        this.answers = requests;
        this.looking = program.every(dice.between(1, POLL_EVERY), POLL_EVERY, this::poll);
    }

    boolean isConnected() {
        return state == Coordination.Connection.CONNECTED;
    }

    Ensemble ensemble() {
        return ensemble;
    }

    boolean isOn(Machine machine) {
        return host == machine;
    }

    /** Continues with an ensemble of another era, which knows neither this session nor its transactions. */
    void moveTo(Ensemble next) {
        ensemble = next;
        session = 0;
        seenZxid = 0;
        program.run(() -> {
            if (isConnected()) {
                suspend();
            }
            become(Coordination.Connection.LOST);
        });
    }

    /** Registers a call that awaits its {@link #reply} and returns its ID. */
    long beginCall(Runnable ifBroken) {
        calls.put(nextCall, ifBroken);
        return nextCall++;
    }

    void breakCalls() {
        List<Runnable> broken = List.copyOf(calls.values());
        calls.clear();
        broken.forEach(Runnable::run);
    }

    /** The client never connects to a server that is behind what it has seen. */
    void saw(long zxid) {
        seenZxid = Math.max(seenZxid, zxid);
    }

    void endSession() {
        if (isConnected()) {
            long ending = session;
            kernel.after(
                    network.latency(host.number(), ensemble.host(server).number()),
                    () -> ensemble.sessions().expire(ending));
        }
    }

    void drop() {
        isClosed = true;
        state = Coordination.Connection.LOST;
        if (looking != null) {
            looking.cancel();
        }
        requests.close();
        answers.close();
        calls.clear();
    }

    /** Adds a listener for connection state changes. */
    void onConnection(Consumer<Coordination.Connection> listener) {
        listeners.add(listener);
    }

    /** Sends a request in order. The server handles it only while serving. */
    void send(Runnable atServer) {
        int of = server;
        int mine = connection;
        requests.send(() -> {
            if (mine == connection && ensemble.isServing(of)) {
                atServer.run();
            }
        });
    }

    void reply(long call, Runnable answer) {
        answers.send(() -> program.run(() -> {
            if (calls.remove(call) != null) {
                heardAt = kernel.now();
                answer.run();
            }
        }));
    }

    /** Returns whether the connection is stable, or none is possible. */
    boolean isSettled() {
        if (program.isFrozen() || !calls.isEmpty()) {
            return false;
        }
        if (isConnected()) {
            return ensemble.isServing(server) && ensemble.sessions().isOpen(session) && isLinkedTo(server);
        }
        return state == Coordination.Connection.LOST && !isConnecting && !canConnect();
    }

    private boolean isLinkedTo(int of) {
        return ensemble.links(host, of);
    }

    private Pipe pipe(int from, int to) {
        return new Pipe(
                kernel,
                network,
                from,
                to,
                () -> network.reaches(from, to) && network.linksToStore(host.number(), host.number()));
    }

    /** Returns whether any server is available. */
    boolean canConnect() {
        for (int i = 0; i < ensemble.size(); i++) {
            if (ensemble.isServing(i) && isLinkedTo(i)) {
                return true;
            }
        }
        return false;
    }

    boolean isIn(long ofSession) {
        return isConnected() && session == ofSession;
    }

    void leapt(long nanos) {
        heardAt += nanos;
        suspendedAt += nanos;
        // Its pings fall into the skipped time. With skips at a steady pace, none may fall between two of them.
        if (isConnected() && ensemble.isServing(server) && isLinkedTo(server)) {
            ensemble.sessions().touch(server, session);
        }
    }

    /** Handles a server that closed the connection or died. Its host reports this if it is reachable. */
    void serverLost(int lostServer) {
        if (lostServer == server && isConnected() && ensemble.host(server).isUp() && isLinkedTo(server)) {
            int mine = connection;
            program.run(() -> {
                if (mine == connection && isConnected()) {
                    suspend();
                }
            });
        }
    }

    private void poll() {
        if (isConnected()) {
            boolean isLinked = ensemble.isServing(server) && isLinkedTo(server);
            if (isLinked && (!ensemble.sessions().isOpen(session) || ensemble.hangUps(server) != hangUps)) {
                // The server has closed all connections, or that of an expired session.
                suspend();
            } else if (isLinked) {
                heardAt = kernel.now();
                ensemble.sessions().touch(server, session);
            } else if (kernel.now() - heardAt > SILENCE) {
                suspend();
            }
            return;
        }
        if (state == Coordination.Connection.SUSPENDED && kernel.now() - suspendedAt > SESSION / 3) {
            become(Coordination.Connection.LOST);
        }
        whileDisconnected.run();
        connect();
    }

    private void suspend() {
        connection++;
        requests.close();
        answers.close();
        suspendedAt = kernel.now();
        become(Coordination.Connection.SUSPENDED);
        breakCalls();
        connect();
    }

    void connect() {
        if (isConnecting || isClosed || !canConnect()) {
            return;
        }
        isConnecting = true;
        int life = program.life();
        kernel.after(dice.between(CONNECT_FASTEST, CONNECT_SLOWEST), () -> {
            isConnecting = false;
            program.run(life, this::tryServer);
        });
    }

    private void tryServer() {
        if (isClosed || isConnected()) {
            return;
        }
        int candidate = dice.below(ensemble.size());
        boolean isOpen =
                ensemble.isServing(candidate) && isLinkedTo(candidate) && ensemble.appliedBy(candidate) >= seenZxid;
        long found = isOpen ? ensemble.sessions().connect(candidate, session, SESSION, connection + 1) : 0;
        if (found == 0) {
            connect();
            return;
        }
        if (found < 0) {
            // The session has expired; the next attempt opens a new one.
            session = 0;
            become(Coordination.Connection.LOST);
            connect();
            return;
        }
        connection++;
        server = candidate;
        hangUps = ensemble.hangUps(candidate);
        session = found;
        heardAt = kernel.now();
        seenZxid = Math.max(seenZxid, ensemble.appliedBy(candidate));
        int there = ensemble.host(candidate).number();
        requests = pipe(host.number(), there);
        answers = pipe(there, host.number());
        become(Coordination.Connection.CONNECTED);
        onConnected.run();
    }

    private void become(Coordination.Connection next) {
        if (state != next) {
            state = next;
            List.copyOf(listeners).forEach(listener -> listener.accept(next));
        }
    }
}
