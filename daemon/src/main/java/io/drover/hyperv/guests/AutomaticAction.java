package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.BootValues;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings by which Hyper-V starts a VM by itself, and so without a lease. */
public enum AutomaticAction {
    /** When the host boots. */
    START("AutomaticStartupAction", "start", "start if it ran", "always start"),
    /** When the VM's worker process ends, also if the watchdog process has ended it. */
    RECOVERY("AutomaticRecoveryAction", "recovery", "restart", "revert to a checkpoint");

    /** The value of both that starts nothing. */
    public static final int NOTHING = BootValues.NOTHING;

    private static final Duration CHANGE = Duration.ofSeconds(60);
    private static final String REALIZED = "Microsoft:Hyper-V:System:Realized";

    private final String property;
    private final String word;
    private final String third;
    private final String fourth;

    AutomaticAction(String property, String word, String third, String fourth) {
        this.property = property;
        this.word = word;
        this.third = third;
        this.fourth = fourth;
    }

    /** Returns what people call the setting. */
    public String title() {
        return "automatic " + word + " action";
    }

    /** Returns a value with its meaning. */
    public String text(int value) {
        return switch (value) {
            case 3 -> "3 (" + third + ")";
            case 4 -> "4 (" + fourth + ")";
            default -> Integer.toString(value);
        };
    }

    /** Returns the values of all VMs by identifier, in one call. A missing value is 0. */
    public Map<String, Integer> ofAll(HostCalls calls) {
        CimQuery query = CimQuery.of(
                        CimNamespace.VIRTUALIZATION,
                        "SELECT InstanceID," + property + ",VirtualSystemType FROM Msvm_VirtualSystemSettingData")
                .withBatch(200);
        Map<String, Integer> values = new HashMap<>();
        for (CimInstance row : calls.list("the " + word + " actions of VMs", query)) {
            if (row.text("VirtualSystemType").orElse("").equals(REALIZED)) {
                values.put(
                        Inventory.guidOf(row.text("InstanceID").orElse("")),
                        row.uint16(property).orElse(0));
            }
        }
        return values;
    }

    /**
     * Sets it to nothing if necessary, then reads it back.
     *
     * @param here the VM as last listed
     * @throws HypervisorException on failure, or if the VM's files are unreachable or open on another host; nothing is
     *     written then, because that host may now own the definition
     */
    public void disable(HostCalls calls, SystemFacts here) {
        disable(calls, here, settingsOf(calls, here));
    }

    /** The same, for a caller that has just read the VM's settings. */
    public void disable(HostCalls calls, SystemFacts here, Optional<CimInstance> settings) {
        if (isDisabled(settings)) {
            return;
        }
        String what = "cannot set the " + title() + " of VM '" + here.vm() + "' to nothing";
        if (here.isStorageLost()) {
            throw ErrorCodes.exception(
                    what + ", it is left as it is, because another host may have its configuration",
                    HypervProblem.STORAGE,
                    "");
        }
        // The caller's settings may be older than the note about the other action.
        Optional<String> notes = settingsOf(calls, here).flatMap(this::notesWithFormerValue);
        try {
            change(what, calls, here, notes);
        } catch (HypervisorException e) {
            if (notes.isEmpty() || e.kind() == HypervisorException.Kind.UNREACHABLE) {
                throw e;
            }
            // Only the action matters for safety.
            change(what, calls, here, Optional.empty());
        }
        if (!isDisabled(settingsOf(calls, here))) {
            throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
        }
    }

    private Optional<String> notesWithFormerValue(CimInstance settings) {
        int value = settings.uint16(property).orElse(0);
        return value > NOTHING
                ? Optional.of(note(FormerValues.of(settings), value).text())
                : Optional.empty();
    }

    /** Returns the notes with a line for a former value, unless that is absent. */
    FormerValues note(FormerValues notes, int former) {
        return former == 0 ? notes : notes.with(title(), text(former));
    }

    private void change(String what, HostCalls calls, SystemFacts here, Optional<String> notes) {
        InstanceText.Builder wanted = changeOf(here).uint16(property, NOTHING);
        notes.ifPresent(text -> wanted.strings("Notes", List.of(text)));
        modify(what, calls, wanted);
    }

    String property() {
        return property;
    }

    static InstanceText.Builder changeOf(SystemFacts here) {
        return InstanceText.of("Msvm_VirtualSystemSettingData").string("InstanceID", "Microsoft:" + here.guid());
    }

    static void modify(String what, HostCalls calls, InstanceText.Builder wanted) {
        calls.run(
                what,
                CimInvocation.of(HostCalls.management(), "ModifySystemSettings")
                        .instance("SystemSettings", wanted.build())
                        .build(),
                CHANGE);
    }

    static Optional<CimInstance> settingsOf(HostCalls calls, SystemFacts here) {
        return calls.get("the settings of a VM", HostCalls.settingsOf(here.guid()));
    }

    public boolean isDisabled(Optional<CimInstance> settings) {
        return settings.filter(found -> found.uint16(property).orElse(0) == NOTHING)
                .isPresent();
    }
}
