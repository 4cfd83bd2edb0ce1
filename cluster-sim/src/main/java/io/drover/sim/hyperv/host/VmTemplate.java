package io.drover.sim.hyperv.host;

/**
 * The parameters of a new VM.
 *
 * @param id in upper case
 * @param name the display name
 * @param memoryMib the startup memory
 * @param processors the number of virtual processors
 * @param folder the Windows path of the VM's files
 * @param switchName the switch to connect to; empty for none
 */
public record VmTemplate(
        String id, String name, long memoryMib, int processors, String folder, String switchName, boolean hasDisk) {
    /** Returns the path of the VM's disk. */
    public String disk() {
        return folder + "\\Virtual Hard Disks\\" + name + ".vhdx";
    }
}
