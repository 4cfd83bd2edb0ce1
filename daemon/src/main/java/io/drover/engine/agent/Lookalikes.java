package io.drover.engine.agent;

import io.drover.model.report.CopyReport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The guests on this host that have a VM's name and are not that VM. They are left alone. */
final class Lookalikes {
    enum State {
        /** There are none. */
        NONE,
        /** There is one with another identifier. */
        NAMESAKE,
        /** There is a replica or another copy that has always been in memory. A live migration may have brought it. */
        LIVE_COPY,
        /** The copy is this host's registration of an earlier definition, which is not left alone. */
        RETIRED,
        /** A copy was seen without memory. It did not come by a live migration, even if somebody starts it. */
        RESTING_COPY
    }

    private State state = State.NONE;
    private boolean areReported;
    private Optional<CopyReport> report = Optional.empty();
    private Optional<String> movedDefinition = Optional.empty();

    State state() {
        return state;
    }

    /**
     * Applies a poll. Returns whether operators have to be told, which happens once, and only for a VM with a record.
     *
     * @param others the guests of this name that are not the VM
     */
    boolean see(List<GuestStatus> others, @Nullable VmRecord record) {
        if (others.isEmpty() && state == State.NONE) {
            return false;
        }
        List<GuestStatus> copies = others.stream()
                .filter(guest -> record == null || guest.isOf(record.spec()))
                .toList();
        if (copies.isEmpty()) {
            state = others.isEmpty() ? State.NONE : State.NAMESAKE;
        } else if (record != null && copies.stream().allMatch(copy -> isRetired(copy, record))) {
            state = State.RETIRED;
        } else if (state != State.RESTING_COPY) {
            boolean areLive = state != State.RETIRED
                    && copies.stream().allMatch(copy -> copy.state().isInMemory());
            state = areLive ? State.LIVE_COPY : State.RESTING_COPY;
        }
        movedDefinition = copies.stream()
                .filter(copy -> record != null && isRetired(copy, record) && isMovedFrom(record, copy.definition()))
                .map(GuestStatus::definition)
                .findFirst();
        report = record == null ? Optional.empty() : reportOf(others, record);
        boolean wereReported = areReported;
        areReported = record != null && state != State.NONE && state != State.RETIRED;
        return areReported && !wereReported;
    }

    /**
     * Applies a record that expects a copy on this host to the last poll. Until the next poll, which may fail, the
     * host would otherwise report neither the VM nor a copy, and that says that the copy was deleted.
     */
    void confirmCopy(List<GuestStatus> others, VmRecord record) {
        if (report.isEmpty()) {
            report = reportOf(others, record);
            if (report.isPresent() && !hasCopy()) {
                state = report.get().state().isInMemory() ? State.LIVE_COPY : State.RESTING_COPY;
            }
        }
    }

    private static Optional<CopyReport> reportOf(List<GuestStatus> others, VmRecord record) {
        return others.stream()
                .filter(guest -> guest.isOf(record.spec()) && !isRetired(guest, record))
                .map(copy -> new CopyReport(copy.state(), copy.definition(), copy.replicationRole()))
                .max(Comparator.comparing(CopyReport::canTakeOver));
    }

    private static boolean isRetired(GuestStatus copy, VmRecord record) {
        return !copy.isReplica()
                && DefinitionPath.areRelated(copy.definition(), record.spec().definition());
    }

    private static boolean isMovedFrom(VmRecord record, String definition) {
        DefinitionPath found = DefinitionPath.of(definition).orElseThrow();
        return found.number()
                        == DefinitionPath.of(record.spec().definition())
                                        .orElseThrow()
                                        .number()
                                + 1
                && found.generation().orElse(Long.MAX_VALUE) <= record.generation();
    }

    /** Returns the definition of a registration here, if that has directly replaced the one on record. */
    Optional<String> movedDefinition() {
        return movedDefinition;
    }

    /** Returns this host's replica or restored copy of the VM. */
    Optional<CopyReport> report() {
        return report;
    }

    boolean hasCopy() {
        return state != State.NONE && state != State.NAMESAKE;
    }
}
