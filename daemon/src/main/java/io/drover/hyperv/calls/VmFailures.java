package io.drover.hyperv.calls;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;

/** Makes the exceptions for what the adapter will not do with a VM. Each {@code act} is a verb, such as "start". */
public final class VmFailures {
    private VmFailures() {}

    public static HypervisorException refused(String act, VmId vm, String why, String remedy) {
        return new HypervisorException(Kind.REFUSED, "cannot " + act + " VM '" + vm + "': " + why, remedy);
    }

    public static HypervisorException storageAway(String act, VmId vm) {
        return new HypervisorException(
                Kind.STORAGE_AWAY,
                "cannot " + act + " VM '" + vm + "': " + HypervProblem.STORAGE.cause(),
                HypervProblem.STORAGE.remedy());
    }

    public static HypervisorException noSuchGuest(String act, VmId vm) {
        return new HypervisorException(
                Kind.NO_SUCH_GUEST,
                "cannot " + act + " VM '" + vm + "': it does not run on this host",
                "start it, or look for it on the other hosts");
    }
}
