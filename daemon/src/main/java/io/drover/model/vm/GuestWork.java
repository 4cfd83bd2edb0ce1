package io.drover.model.vm;

import java.util.List;
import java.util.function.Predicate;

/** Says whether a guest works. Hosts, the coordinator and all reports go by this. Pure. */
public final class GuestWork {
    private GuestWork() {}

    /** Takes vitals that account for {@linkplain #waitsForDisks hanging disks}. */
    public static boolean isWorking(GuestState state, Vitals vitals) {
        return state.isExecuting() && !vitals.isAiling();
    }

    /**
     * Returns whether a guest stands still for its disks. A disk that hangs gives its hypervisor no error, and only a
     * heartbeat shows that the guest works without it.
     *
     * @param reported by the hypervisor
     * @param hangs tests the path of a shared disk
     */
    public static boolean waitsForDisks(VmSpec vm, GuestState state, Vitals reported, Predicate<String> hangs) {
        List<String> disks = Shares.disksOf(vm);
        return switch (reported) {
            case STALLED -> true;
            case BEATING -> false;
            case SILENT -> disks.stream().anyMatch(hangs);
            case UNKNOWN, DOUBTFUL ->
                state == GuestState.RUNNING
                        && !disks.isEmpty()
                        && disks.stream().allMatch(hangs);
        };
    }
}
