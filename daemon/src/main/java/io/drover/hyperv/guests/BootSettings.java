package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.model.vm.BootChange;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Delays a VM's automatic start, and undoes that and what {@link AutomaticAction} has changed. Blocks. */
public final class BootSettings {
    static final String DELAY = "AutomaticStartupActionDelay";
    private static final String DELAY_TITLE = "automatic start delay";

    private BootSettings() {}

    /** Returns the changes that a VM's notes record. */
    static Set<BootChange> changes(CimInstance settings) {
        FormerValues notes = FormerValues.of(settings);
        Set<BootChange> changes = EnumSet.noneOf(BootChange.class);
        for (AutomaticAction action : AutomaticAction.values()) {
            notes.value(action.title()).ifPresent(former -> changes.add(BootChange.ACTIONS));
        }
        notes.value(DELAY_TITLE).ifPresent(former -> changes.add(BootChange.DELAY));
        return changes;
    }

    static boolean isDelayed(CimInstance settings) {
        return delayOf(settings).compareTo(BootChange.START_DELAY) >= 0;
    }

    private static Duration delayOf(CimInstance settings) {
        return settings.interval(DELAY).orElse(Duration.ZERO);
    }

    /** Adds to a shorter delay, so that Hyper-V still starts the host's VMs in their order. */
    public static void delayStart(HostCalls calls, SystemFacts here) {
        String what = "cannot delay the automatic start of VM '" + here.vm() + "'";
        CimInstance settings = read(what, calls, here);
        if (isDelayed(settings)) {
            return;
        }
        Duration former = delayOf(settings);
        FormerValues notes = FormerValues.of(settings).with(DELAY_TITLE, former.toSeconds() + " s");
        AutomaticAction.modify(
                what,
                calls,
                AutomaticAction.changeOf(here)
                        .interval(DELAY, former.plus(BootChange.START_DELAY))
                        .strings("Notes", List.of(notes.text())));
        if (!isDelayed(read(what, calls, here))) {
            throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
        }
    }

    /** Restores the former values, and removes their notes in the same call. A value that a person has changed since stays. */
    public static void undo(HostCalls calls, SystemFacts here, BootChange change) {
        String what = "cannot change the settings of VM '" + here.vm() + "'";
        CimInstance settings = read(what, calls, here);
        if (!changes(settings).contains(change)) {
            return;
        }
        FormerValues notes = FormerValues.of(settings);
        InstanceText.Builder wanted = AutomaticAction.changeOf(here);
        if (change == BootChange.DELAY) {
            notes.value(DELAY_TITLE)
                    .map(Duration::ofSeconds)
                    .filter(former -> former.plus(BootChange.START_DELAY).equals(delayOf(settings)))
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
