package io.drover.engine.coordinator;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The live migrations of a {@link FakeHost}. A {@link MoveScript} says how each ends. */
final class FakeMigrations {
    /** A move under way from this host. */
    private static final class Sending {
        private final Phase.Migrating migration;
        private final long targetIncarnation;
        private final MoveScript.End end;
        private int left;

        Sending(Phase.Migrating migration, long targetIncarnation, MoveScript.End end, int left) {
            this.migration = migration;
            this.targetIncarnation = targetIncarnation;
            this.end = end;
            this.left = left;
        }
    }

    private final ClusterModel cluster;
    private final FakeHost host;
    private final NodeId id;
    private final TreeMap<VmId, Sending> sendings = new TreeMap<>();

    FakeMigrations(ClusterModel cluster, FakeHost host) {
        this.cluster = cluster;
        this.host = host;
        this.id = host.id();
    }

    /** Advances every outgoing migration by one round. */
    void advance() {
        List.copyOf(sendings.keySet()).forEach(this::carryOn);
    }

    /** Drops every outgoing migration. */
    void clear() {
        sendings.clear();
    }

    /** Whether a move of the VM from this host is under way. */
    boolean isSending(VmId vm) {
        return sendings.containsKey(vm);
    }

    void send(VmRecord record, Phase.Migrating migration) {
        VmId vm = record.id();
        FakeHost target = cluster.host(migration.target());
        MoveScript.End end = cluster.moves().end(vm, id, target.id(), migration.attempt());
        if (!target.inContact() || target.lease().state() != LeaseState.HELD) {
            takeBack(record, migration, MigrationResult.Outcome.FAILED, target.id() + " does not answer", true);
        } else if (end == MoveScript.End.BUSY) {
            takeBack(record, migration, MigrationResult.Outcome.FAILED, target.id() + " is busy", true);
        } else if (end == MoveScript.End.FINDS_NO_SLOT) {
            takeBack(record, migration, MigrationResult.Outcome.NO_SLOT, target.id() + " has no slot", true);
        } else if (end == MoveScript.End.REFUSES) {
            takeBack(
                    record,
                    migration,
                    MigrationResult.Outcome.FAILED,
                    target.id() + " lacks a processor feature",
                    false);
        } else {
            target.guests.put(vm, GuestState.INCOMING);
            target.memoryOf.put(vm, record.spec().memory());
            sendings.put(vm, new Sending(migration, target.incarnation(), end, cluster.roundsOfMove()));
        }
    }

    private void carryOn(VmId vm) {
        Sending sending = sendings.get(vm);
        Phase.Migrating migration = sending.migration;
        Optional<VmRecord> record = cluster.vm(vm).filter(known -> known.phase().equals(migration));
        if (record.isEmpty()) {
            sendings.remove(vm);
            return;
        }
        FakeHost target = cluster.host(migration.target());
        boolean broken = !target.inContact()
                || target.incarnation() != sending.targetIncarnation
                || target.guests.get(vm) != GuestState.INCOMING
                || host.guests.get(vm) != GuestState.RUNNING;
        if (cluster.isToBeCancelled(migration, vm)) {
            takeBack(record.get(), migration, MigrationResult.Outcome.CANCELLED, "cancelled as requested", true);
        } else if (broken) {
            takeBack(record.get(), migration, MigrationResult.Outcome.FAILED, target.id() + " went away", true);
        } else if (sending.end != MoveScript.End.HANGS && --sending.left <= 0) {
            finish(record.get(), sending, target);
        }
    }

    private void finish(VmRecord record, Sending sending, FakeHost target) {
        if (sending.end == MoveScript.End.BREAKS) {
            takeBack(record, sending.migration, MigrationResult.Outcome.FAILED, "the stream broke off", true);
            return;
        }
        if (sending.end == MoveScript.End.VANISHES) {
            host.guests.remove(record.id());
            target.guests.remove(record.id());
            takeBack(record, sending.migration, MigrationResult.Outcome.LOST, "neither host has it", false);
            return;
        }
        sendings.remove(record.id());
        host.guests.remove(record.id());
        target.guests.put(record.id(), GuestState.RUNNING);
        MigrationResult result = new MigrationResult(
                sending.migration.operation(),
                sending.migration.attempt(),
                id,
                target.id(),
                MigrationResult.Outcome.SUCCEEDED,
                "",
                "",
                true,
                Duration.ofMillis(12),
                Duration.ofSeconds(1),
                Duration.ofMillis(900),
                record.spec().memory());
        cluster.store(record.arrivedAt(target.id(), target.incarnation(), result));
    }

    boolean recover(VmRecord record, Phase.Migrating migration) {
        if (!migration.source().equals(id)) {
            return note(record, migration);
        }
        takeBack(record, migration, MigrationResult.Outcome.FAILED, "the agent of " + id + " was restarted", true);
        return true;
    }

    /** A target whose source is gone destroys what it has, and says so in the record. */
    private boolean note(VmRecord record, Phase.Migrating migration) {
        boolean isNoted = record.lastMigration()
                .filter(last -> last.operation().equals(migration.operation()) && last.attempt() == migration.attempt())
                .isPresent();
        if (isNoted || cluster.isLinked(host, cluster.host(migration.source()))) {
            return false;
        }
        host.guests.remove(record.id());
        cluster.store(record.withLastMigration(MigrationResult.notMoved(
                migration, MigrationResult.Outcome.FAILED, "nothing heard from the source", "drover node list", true)));
        return true;
    }

    private void takeBack(
            VmRecord record,
            Phase.Migrating migration,
            MigrationResult.Outcome outcome,
            String reason,
            boolean retryable) {
        sendings.remove(record.id());
        cluster.store(record.takenBackBy(
                id,
                host.incarnation(),
                MigrationResult.notMoved(migration, outcome, reason, "look at the target", retryable)));
    }
}
