package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.WritePipeline.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The sessions of the simulated ZooKeeper. The leader expires them by its own clock. */
public final class StoreSessions {

    private static final class Session {
        private final long timeout;
        private long touchedAt;
        private int connection;

        Session(long timeout, long now) {
            this.timeout = timeout;
            this.touchedAt = now;
        }
    }

    private final TreeMap<Long, Session> sessions = new TreeMap<>();
    private long nextSession = 1;

    private final Ensemble ensemble;
    private final Kernel kernel;

    StoreSessions(Ensemble ensemble, Kernel kernel) {
        this.ensemble = ensemble;
        this.kernel = kernel;
    }

    /** Ends a session as if it had timed out. */
    public void expire(long session) {
        if (sessions.remove(session) != null) {
            end(session);
        }
    }

    void expireSessions(long now) {
        if (!ensemble.reachesMajority(ensemble.leader)) {
            return;
        }
        List<Long> expired = new ArrayList<>();
        sessions.forEach((id, session) -> {
            long rounded = (session.touchedAt + session.timeout) / Ensemble.TICK * Ensemble.TICK + Ensemble.TICK;
            if (now >= rounded) {
                expired.add(id);
            }
        });
        expired.forEach(this::expire);
    }

    private void end(long session) {
        List<Write> writes = new ArrayList<>();
        ensemble.tree.ofSession(session).forEach(key -> writes.add(Write.delete(key, -1)));
        if (!writes.isEmpty()) {
            NodeId writer =
                    ensemble.servers.get(Math.max(0, ensemble.leader)).host.id();
            ensemble.writes()
                    .store(new Proposal(
                            writes,
                            kernel.now(),
                            ensemble.writes().nextWriteId(),
                            0,
                            writer,
                            Optional.empty(),
                            -1,
                            result -> {}));
        }
    }

    /** Opens or resumes a session. Returns 0 if the ensemble cannot answer now, or -1 if the session has expired. */
    long connect(int server, long session, long timeout, int connection) {
        if (ensemble.leader < 0
                || !ensemble.isServing(server)
                || !ensemble.isReached(ensemble.leader, server)
                || !ensemble.reachesMajority(ensemble.leader)) {
            return 0;
        }
        long id = session == 0 ? nextSession++ : session;
        if (session == 0) {
            sessions.put(id, new Session(timeout, kernel.now()));
        }
        Session open = sessions.get(id);
        if (open == null) {
            return -1;
        }
        open.connection = connection;
        open.touchedAt = kernel.now();
        return id;
    }

    boolean isOpen(long session) {
        return sessions.containsKey(session);
    }

    /** Records a client's heartbeat at a server. */
    void touch(int server, long session) {
        Session open = sessions.get(session);
        if (open != null && ensemble.leader >= 0 && ensemble.isReached(ensemble.leader, server)) {
            open.touchedAt = kernel.now();
        }
    }

    /** Returns whether a session is open and this is its latest connection. */
    boolean isCurrent(long session, int connection) {
        Session open = sessions.get(session);
        return open != null && open.connection == connection;
    }

    /** Begins anew with the sessions that own records. Their timeouts run once there is a leader. */
    void restore(StoreSessions numbering) {
        nextSession = numbering.nextSession;
        sessions.clear();
        ensemble.tree.owners().forEach(id -> sessions.put(id, new Session(StoreClient.SESSION, kernel.now())));
    }

    /** Resets every session's timeout, as a new leader does. */
    void renewAll() {
        sessions.values().forEach(session -> session.touchedAt = kernel.now());
    }

    void leapt(long nanos) {
        sessions.values().forEach(session -> session.touchedAt += nanos);
    }

    Set<Long> ids() {
        return sessions.keySet();
    }
}
