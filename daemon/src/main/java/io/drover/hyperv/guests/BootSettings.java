package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Delays a VM's automatic start, and undoes that and what {@link AutomaticAction} has changed. Blocks. */
public final class BootSettings {
    private static final String DELAY = "AutomaticStartupActionDelay";
    private static final String DELAY_TITLE = "automatic start delay";
    private static final String STOP_ACTION = "AutomaticShutdownAction";
    private static final int SAVE = 3;

    /** The properties that {@link #of} reads. */
    static final String PROPERTIES = String.join(
            ",", "Notes", DELAY, STOP_ACTION, AutomaticAction.START.property(), AutomaticAction.RECOVERY.property());

    private BootSettings() {}

    /** Reads a VM's {@code Msvm_VirtualSystemSettingData}. */
    static AutomaticSettings of(CimInstance settings) {
        FormerValues notes = FormerValues.of(settings);
        return new AutomaticSettings(
                new BootValues(
                        settings.uint16(AutomaticAction.START.property()).orElse(0),
                        settings.uint16(AutomaticAction.RECOVERY.property()).orElse(0),
                        Optional.of(settings.interval(DELAY).orElse(Duration.ZERO))),
                new BootValues(
                        notes.value(AutomaticAction.START.title()).orElse(0),
                        notes.value(AutomaticAction.RECOVERY.title()).orElse(0),
                        notes.value(DELAY_TITLE).map(Duration::ofSeconds)),
                settings.uint16(STOP_ACTION).orElse(SAVE) != SAVE);
    }

    /**
     * Adds to the VM's own delay, so that Hyper-V still starts the host's VMs in their order.
     *
     * @param recorded the own delay in the VM's record. Without notes, only that shows that the time was added before
     */
    public static void delayStart(HostCalls calls, SystemFacts here, Optional<Duration> recorded) {
        String what = "cannot delay the automatic start of VM '" + here.vm() + "'";
        CimInstance settings = read(what, calls, here);
        if (of(settings).isDelayed()) {
            return;
        }
        Duration own = of(settings).ownDelay(recorded).orElseThrow();
        AutomaticAction.modify(
                what,
                calls,
                AutomaticAction.changeOf(here)
                        .interval(DELAY, own.plus(BootChange.START_DELAY))
                        .strings(
                                "Notes",
                                List.of(note(FormerValues.of(settings), own).text())));
        if (!of(read(what, calls, here)).isDelayed()) {
            throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
        }
    }

    private static FormerValues note(FormerValues notes, Duration ownDelay) {
        return notes.with(DELAY_TITLE, ownDelay.toSeconds() + " s");
    }

    /** Writes the lines for former values again that have gone from a VM's notes. */
    public static void noteAgain(HostCalls calls, SystemFacts here, BootValues recorded) {
        String what = "cannot change the notes of VM '" + here.vm() + "'";
        CimInstance settings = read(what, calls, here);
        BootValues missing = of(settings).unnoted(recorded);
        if (missing.equals(BootValues.NONE)) {
            return;
        }
        FormerValues actions = AutomaticAction.RECOVERY.note(
                AutomaticAction.START.note(FormerValues.of(settings), missing.startAction()), missing.recoveryAction());
        FormerValues notes = missing.delay().map(own -> note(actions, own)).orElse(actions);
        AutomaticAction.modify(what, calls, AutomaticAction.changeOf(here).strings("Notes", List.of(notes.text())));
    }

    /** Restores the former values, and removes their notes in the same call. A value that a person has changed since stays. */
    public static void undo(HostCalls calls, SystemFacts here, BootChange change) {
        String what = "cannot change the settings of VM '" + here.vm() + "'";
        CimInstance settings = read(what, calls, here);
        if (!of(settings).changes().contains(change)) {
            return;
        }
        FormerValues notes = FormerValues.of(settings);
        InstanceText.Builder wanted = AutomaticAction.changeOf(here);
        if (change == BootChange.DELAY) {
            notes.value(DELAY_TITLE)
                    .map(Duration::ofSeconds)
                    .filter(_ -> of(settings).isDelayed())
                    .ifPresent(former -> wanted.interval(DELAY, former));
            notes = notes.without(DELAY_TITLE);
        } else {
            for (AutomaticAction action : AutomaticAction.values()) {
                notes.value(action.title())
                        .filter(former -> action.isDisabled(Optional.of(settings)))
                        .ifPresent(former -> wanted.uint16(action.property(), former));
                notes = notes.without(action.title());
            }
        }
        AutomaticAction.modify(what, calls, wanted.strings("Notes", List.of(notes.text())));
    }

    private static CimInstance read(String what, HostCalls calls, SystemFacts here) {
        return AutomaticAction.settingsOf(calls, here)
                .filter(settings -> !here.isStorageLost())
                .orElseThrow(() -> ErrorCodes.exception(what, HypervProblem.STORAGE, ""));
    }
}
