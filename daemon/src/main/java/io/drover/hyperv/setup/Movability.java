package io.drover.hyperv.setup;

/**
 * A host's answer to whether one of its VMs could move to another host. The source connects to the target to find out,
 * so this also tests delegation, names, ports and storage.
 *
 * @param source the full name of the host that has the VM
 * @param target the full name of the host that would receive it
 * @param vm the VM's name; empty if there is none to test with
 * @param text the host's message, or why nothing was tried; empty if there is no problem
 * @param remedy the suggested fix; empty if there is no problem
 */
public record Movability(String source, String target, Outcome outcome, String vm, String text, String remedy) {
    /** The host's answer. */
    public enum Outcome {
        /** The VM could move. */
        POSSIBLE,
        /** The VM could not move. */
        IMPOSSIBLE,
        /** The VM could not move for a reason that may be specific to it, so another VM was tried. */
        OWN_OBSTACLE,
        /** The source has no VM to test with. */
        NOT_TRIED
    }
}
