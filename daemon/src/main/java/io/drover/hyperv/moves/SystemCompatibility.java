package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.Finding;
import java.util.List;

/**
 * Handles a VM's opaque compatibility data, which is read on the source host (GetSystemCompatibilityInfo) and checked
 * on the target (CheckSystemCompatibilityInfo). The agents relay the data, so even hosts that may not connect to each
 * other can be compared.
 */
final class SystemCompatibility {
    /** Each byte takes about 50 characters in a request, and hosts accept envelopes up to 500 KiB. */
    static final int BYTES_MAX = Math.min(8 << 10, Counterpart.BYTES_MAX);

    private static final long NOT_COMPATIBLE = 32784;

    private SystemCompatibility() {}

    /**
     * Reads a system's compatibility data.
     *
     * @throws HypervisorException if it is unavailable or too large for a host to accept
     */
    static byte[] read(HostCalls calls, CimReference system) {
        String what = "cannot read the compatibility information from the host";
        CimResult result = calls.call(
                what,
                CimInvocation.of(HostCalls.migrations(), "GetSystemCompatibilityInfo")
                        .reference("ComputerSystem", system)
                        .build());
        if (result.returnValue() != HostCalls.DONE) {
            throw ErrorCodes.exception(what, result);
        }
        byte[] bytes;
        try {
            bytes = result.bytes("CompatibilityInfo");
        } catch (CimException e) {
            throw ErrorCodes.exception(what, e);
        }
        if (bytes.length == 0 || bytes.length > BYTES_MAX) {
            throw new HypervisorException(
                    Kind.FAILED,
                    what + ": " + bytes.length + " bytes (expected: from 1 to " + BYTES_MAX + ")",
                    "allow the hosts to connect to each other, so that they can check compatibility directly");
        }
        return bytes;
    }

    /**
     * Returns this host's objections to a system.
     *
     * @param info the result of {@link #read} on the system's host
     * @throws HypervisorException if the host cannot interpret it or does not respond
     */
    static List<Finding<String>> judge(HostCalls calls, byte[] info) {
        String what = "cannot check " + info.length + " bytes of compatibility information";
        if (info.length == 0 || info.length > BYTES_MAX) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    what + " (expected: from 1 to " + BYTES_MAX + ")",
                    "run the same version of Drover on all nodes");
        }
        CimResult result = calls.call(
                what,
                CimInvocation.of(HostCalls.migrations(), "CheckSystemCompatibilityInfo")
                        .bytes("CompatibilityInfo", info)
                        .build());
        if (result.returnValue() == HostCalls.DONE) {
            return List.of();
        }
        if (result.returnValue() != NOT_COMPATIBLE) {
            throw ErrorCodes.exception(what, result);
        }
        List<HostError> reasons = HostError.parse(result.texts("Reasons"));
        return reasons.isEmpty()
                ? List.of(ErrorCodes.finding(HypervProblem.INCOMPATIBLE_CPU, "return value " + NOT_COMPATIBLE))
                : reasons.stream()
                        .map(SystemCompatibility::objection)
                        .distinct()
                        .toList();
    }

    /** Falls back on the return value's meaning if a reason has no known code. */
    private static Finding<String> objection(HostError reason) {
        HypervProblem known = ErrorCodes.of(List.of(reason));
        return ErrorCodes.objection(
                known == HypervProblem.UNKNOWN ? HypervProblem.INCOMPATIBLE_CPU : known, reason.text());
    }
}
