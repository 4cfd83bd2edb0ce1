package io.drover.hyperv.guests;

/**
 * A VM's resource usage.
 *
 * @param guid its identifier in upper case
 * @param name its name in Hyper-V
 * @param load processor load in percent, 0 to 100
 * @param memory bytes assigned
 * @param demand bytes the guest needs; equals the assigned memory unless memory is dynamic
 * @param heartbeat Hyper-V's integration services heartbeat: 2 OK, 6 error, 12 no contact, 13 lost, 15 paused; 0 if
 *     unknown
 */
public record VmUse(String guid, String name, int load, long memory, long demand, int heartbeat) {}
