package io.drover.model.report;

import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.OwnSettings;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A VM's automatic actions and start delay, as its host has them. Pure.
 *
 * @param noted the former values in the VM's notes
 * @param forbidsSave whether the automatic stop action is to shut down or turn off
 */
public record AutomaticSettings(BootValues current, BootValues noted, boolean forbidsSave) {
    /** Returns the changes that the notes record. */
    public Set<BootChange> changes() {
        Set<BootChange> changes = EnumSet.noneOf(BootChange.class);
        if (noted.startAction() != 0 || noted.recoveryAction() != 0) {
            changes.add(BootChange.ACTIONS);
        }
        noted.delay().ifPresent(_ -> changes.add(BootChange.DELAY));
        return changes;
    }

    /** Returns whether the notes show that the current delay includes Drover's. */
    public boolean isDelayed() {
        return noted.delay().filter(this::wasAddedTo).isPresent();
    }

    /** Returns the delay without Drover's, by the notes or else by a former delay on record. */
    public Optional<Duration> ownDelay(Optional<Duration> recorded) {
        return replacedDelay(recorded).or(current::delay);
    }

    private Optional<Duration> replacedDelay(Optional<Duration> recorded) {
        return noted.delay().filter(this::wasAddedTo).or(() -> recorded.filter(this::wasAddedTo));
    }

    private boolean wasAddedTo(Duration former) {
        return current.delay().equals(Optional.of(former.plus(BootChange.START_DELAY)));
    }

    /**
     * Returns what a VM's record should say. A value is recorded before Drover replaces it, because the notes may be gone
     * by the next survey.
     */
    public OwnSettings toRecord(VmRecord vm) {
        BootValues recorded = vm.own().former();
        boolean isManaged = !vm.spec().isWatched();
        boolean holdsActions =
                vm.spec().isProtected() || (isManaged && vm.spec().prepareReplica());
        BootValues former = new BootValues(
                former(current.startAction(), noted.startAction(), recorded.startAction(), holdsActions),
                former(current.recoveryAction(), noted.recoveryAction(), recorded.recoveryAction(), holdsActions),
                isManaged && vm.isReplicated() ? ownDelay(recorded.delay()) : replacedDelay(recorded.delay()));
        return new OwnSettings(former, forbidsSave);
    }

    private static int former(int current, int noted, int recorded, boolean isHeld) {
        if (current > BootValues.NOTHING) {
            return isHeld ? current : 0;
        }
        return noted != 0 ? noted : recorded;
    }

    /** Returns the recorded values that the notes lack, although Drover's values are still in their place. */
    public BootValues unnoted(BootValues recorded) {
        return new BootValues(
                unnoted(current.startAction(), noted.startAction(), recorded.startAction()),
                unnoted(current.recoveryAction(), noted.recoveryAction(), recorded.recoveryAction()),
                recorded.delay().filter(former -> wasAddedTo(former) && !isDelayed()));
    }

    private static int unnoted(int current, int noted, int recorded) {
        return current == BootValues.NOTHING && noted == 0 ? recorded : 0;
    }
}
