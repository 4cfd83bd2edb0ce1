package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.report.CopyReport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which of the host's guests is the VM. Each poll decides that anew, so any state may follow any other. */
final class GuestMatch {
    enum State {
        /** No guest here is the VM. */
        ABSENT,
        /** A guest has its name, and has not been compared with a record. */
        PRESUMED,
        /** The guest has been compared with a record, and is this VM even if its files move. */
        IDENTIFIED
    }

    private final KnownRecord known;
    private final Presence presence;
    private final Lookalikes lookalikes = new Lookalikes();
    private State state = State.ABSENT;
    private @Nullable GuestStatus guest;
    private int candidates;

    /** All guests under the VM's name, as of the last poll. */
    private List<GuestStatus> polled = List.of();

    /** The identifier that counts while there is no record; empty if any will do. */
    private String expected = "";

    /** The definition on record when the guest last had it. That tells whether the guest or the record has moved on. */
    private String matched = "";

    /** Whether the record names this host as the VM's owner or last owner, and lists no other copy here. */
    private boolean isHome;

    /** The copy that the record lists on this host. */
    private Optional<OtherCopy> listedCopy = Optional.empty();

    /** Whether the owner has answered that it runs the VM, although this host has a guest of it too. */
    private boolean isDoubled;

    /** Whether the record lets this host run the VM. */
    private boolean isNamed;

    /** Whether the record allows that a migration has brought the VM here, perhaps with its files. */
    private boolean isMigrationTarget;

    /** Whether the VM has been found missing here, and has not been started or identified since. */
    private boolean wasAbsent;

    /** This host's computer name; empty until a survey has told it. */
    private String computer = "";

    GuestMatch(KnownRecord known, Presence presence) {
        this.known = known;
        this.presence = presence;
    }

    State state() {
        return state;
    }

    /**
     * Chooses among all guests that the hypervisor reports under the VM's name.
     *
     * @return whether another guest with the same name has appeared
     */
    boolean see(List<GuestStatus> named) {
        polled = named;
        List<GuestStatus> fitting = new ArrayList<>();
        List<GuestStatus> others = new ArrayList<>();
        named.forEach(each -> (fits(each) ? fitting : others).add(each));
        candidates = fitting.size();
        if (fitting.isEmpty()) {
            forget();
        } else {
            guest = chosen(fitting);
            wasAbsent = false;
            state = record() == null ? State.PRESUMED : State.IDENTIFIED;
            noteMatch(guest);
        }
        return lookalikes.see(others, record());
    }

    /** Returns those of the guests under the VM's name that {@link #see} would not choose. */
    List<GuestStatus> othersAmong(List<GuestStatus> named) {
        List<GuestStatus> fitting = new ArrayList<>(named);
        fitting.removeIf(each -> !fits(each));
        List<GuestStatus> others = new ArrayList<>(named);
        if (!fitting.isEmpty()) {
            others.remove(chosen(fitting));
        }
        return others;
    }

    /** The hypervisor lists guests in any order, and two of one name must not swap places. */
    private GuestStatus chosen(List<GuestStatus> fitting) {
        String before = guest == null ? "" : guest.hypervisorId();
        for (GuestStatus each : fitting) {
            if (each.hypervisorId().equals(before)) {
                return each;
            }
        }
        return fitting.get(0);
    }

    /** Notes the identifier that the VM's record has or will have; empty if that is unknown. */
    void expect(String identifier) {
        expected = identifier;
    }

    /** Notes this host's computer name; empty if that is unknown. */
    void hostIs(String name) {
        computer = name;
    }

    /** Notes what a new record says about this host. */
    void follow(VmRecord record, NodeId self) {
        listedCopy = record.copyOn(self);
        isHome = record.phase().node().equals(Optional.of(self)) && listedCopy.isEmpty();
        isNamed = record.phase().nodes().contains(self);
        isMigrationTarget = record.phase() instanceof Phase.Migrating
                || (record.phase() instanceof Phase.Placed
                        && record.lastMigration()
                                .filter(last -> last.target().equals(self))
                                .isPresent());
        isDoubled = record.isDoubledOn(self);
    }

    /**
     * Compares the last poll with a new record, and reports a copy that the record expects here.
     *
     * @return whether the guest has turned out to be another VM or a copy, and has been forgotten
     */
    boolean compareWithRecord() {
        if (guest != null && fits(guest)) {
            state = State.IDENTIFIED;
            noteMatch(guest);
            return false;
        }
        boolean isMistaken = guest != null;
        if (isMistaken) {
            forget();
        }
        VmRecord record = record();
        if (record != null && (listedCopy.isPresent() || isDoubled)) {
            lookalikes.confirmCopy(othersAmong(polled), record);
        }
        return isMistaken;
    }

    private void noteMatch(GuestStatus found) {
        VmRecord record = record();
        if (record != null && !found.hasOtherFilesThan(record.spec())) {
            matched = record.spec().definition();
        }
    }

    /** A VM is its identifier and the place of its definition, unless it is known to have taken its files elsewhere. */
    private boolean fits(GuestStatus found) {
        VmRecord record = record();
        if (record == null) {
            // A replica is never a VM of the cluster, so it does not take the name of one that may be added.
            return found.isReplica()
                    ? found.vm().isQualifiedBy(found.hypervisorId()) && expected.isEmpty()
                    : expected.isEmpty() || expected.equalsIgnoreCase(found.hypervisorId());
        }
        // The VM may come here after the rejected copy was deleted, and before the record says so.
        boolean isRejectedCopy = listedCopy.filter(OtherCopy::isRejected).isPresent()
                && (!isNamed || found.hasOtherFilesThan(record.spec()));
        if (isRejectedCopy
                || !found.isOf(record.spec())
                || (isDoubled && record.spec().isApartFrom(found.definition()))) {
            return false;
        }
        if (found.isReplica()) {
            // A replica that an operator has kept stays one in Hyper-V until replication is reversed.
            return isHome
                    && found.replicationRole() == ReplicationRole.PROMOTED
                    && !found.hasOtherFilesThan(record.spec());
        }
        boolean isConflicting = listedCopy
                .filter(copy -> copy.state() == OtherCopy.State.CONFLICTING)
                .isPresent();
        if (!found.hasOtherFilesThan(record.spec())) {
            // A former primary may have the same path as its replica, each on its own host's disk.
            return !isConflicting || isNamed || !isLocal(record.spec());
        }
        boolean isInMemory = found.state().isInMemory();
        boolean isOwn = state == State.IDENTIFIED && presence.isOwn();
        boolean hasRecordStayed = record.spec().definition().equalsIgnoreCase(matched);
        if (DefinitionPath.areRelated(found.definition(), record.spec().definition())) {
            // It has the VM's disks, so it must not be overlooked while it could write to them.
            return isInMemory || (isOwn && hasRecordStayed);
        } else if (isYetToArrive(record)) {
            return false;
        }
        // A guest with other files that appears while the VM is to be started here is a restored copy. A new
        // agent knows that only if the record lists it.
        boolean hasAppeared = wasAbsent
                || (isNamed && !isHome)
                || (state == State.PRESUMED && presence.hasArrived() && found.equals(guest));
        // A conflicting copy can be the end of a live migration, but not of a VM that was off.
        boolean isExpected = (known.isAssigned() && (isMigrationTarget || !hasAppeared))
                || record.outsideAct()
                        .filter(act -> act.kind() == OutsideAct.Kind.TAKEN_AWAY && !(act.wasOff() && isConflicting))
                        .isPresent();
        // Once another owner has recorded other files, a guest that is off here is a copy, whatever it was before.
        return (state == State.IDENTIFIED && isInMemory)
                || (isOwn && (isHome || isNamed || hasRecordStayed))
                || (isInMemory && isExpected && lookalikes.state() != Lookalikes.State.RESTING_COPY);
    }

    /**
     * Returns whether the VM has failed over to this host, and no agent has seen it here. Nobody can have moved its
     * files then, so a guest with other files is a copy.
     */
    private boolean isYetToArrive(VmRecord record) {
        String lastHost = record.spec().traits().host();
        return record.isFailedOver()
                && isNamed
                && !isMigrationTarget
                && matched.isEmpty()
                && !computer.isEmpty()
                && !lastHost.isEmpty()
                && !lastHost.equalsIgnoreCase(computer);
    }

    private static boolean isLocal(VmSpec spec) {
        return spec.traits().mobilityLimits().contains(MobilityLimit.LOCAL_FILES);
    }

    /** Applies the result of a hypervisor call. The next poll may add detail. */
    void becomes(GuestState next) {
        VmRecord record = record();
        if (guest != null) {
            guest = guest.in(next);
        } else if (next == GuestState.RUNNING && record != null) {
            wasAbsent = false;
            state = State.PRESUMED;
            guest = new GuestStatus(record.id(), next, record.spec().memory(), false, "");
        }
    }

    void forget() {
        wasAbsent = true;
        state = State.ABSENT;
        guest = null;
    }

    @Nullable
    GuestStatus guest() {
        return guest;
    }

    /** Returns whether the last poll found several guests that match the VM and cannot be told apart. */
    boolean isAmbiguous() {
        return candidates > 1;
    }

    /** Returns whether the last poll found a replica or another copy of the VM, which is not its guest. */
    boolean hasCopy() {
        return lookalikes.hasCopy();
    }

    /** Returns whether that copy is a registration of an earlier definition. */
    boolean hasRetired() {
        return lookalikes.state() == Lookalikes.State.RETIRED;
    }

    /** See {@link Lookalikes#report}. */
    Optional<CopyReport> copyReport() {
        return lookalikes.report();
    }

    /** See {@link Lookalikes#movedDefinition}. */
    Optional<String> movedDefinition() {
        return lookalikes.movedDefinition();
    }

    /** Returns whether the last poll found any guest of the VM's name that is not the VM. */
    boolean hasLookalike() {
        return lookalikes.state() != Lookalikes.State.NONE;
    }

    private @Nullable VmRecord record() {
        SeenVm seen = known.seen();
        return seen == null ? null : seen.record();
    }
}
