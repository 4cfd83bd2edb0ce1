package io.drover.model.vm;

/**
 * What a VM's administrator has told Hyper-V to do with the VM when its host boots or shuts down.
 *
 * @param former the values that Drover has replaced, or is about to. The VM's notes have them too, but one {@code Set-VM
 *     -Notes} erases those
 * @param forbidsSave whether the automatic stop action is to shut down or turn off
 */
public record OwnSettings(BootValues former, boolean forbidsSave) {
    /** Those of a VM for which no host has reported any. Hyper-V's default stop action is to save. */
    public static final OwnSettings UNKNOWN = new OwnSettings(BootValues.NONE, false);
}
