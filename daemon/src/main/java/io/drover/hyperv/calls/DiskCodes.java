package io.drover.hyperv.calls;

import static java.util.Map.entry;

import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.DiskAccess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Tells what the outcome of a look at a disk says about its file. The same codes mean other things in other calls: in a
 * migration, a network error may be about the other host.
 */
public final class DiskCodes {
    /** The HRESULTs of Windows' system error codes, and the return values of the image service. */
    private static final Map<Long, DiskAccess> BY_CODE = Map.ofEntries(
            entry(HostCalls.DONE, DiskAccess.READ),
            entry(0x80070020L, DiskAccess.IN_USE), // sharing violation
            entry(0x80070021L, DiskAccess.IN_USE), // lock violation
            entry(0x800700AAL, DiskAccess.IN_USE), // resource in use
            entry(32779L, DiskAccess.MISSING), // file not found
            entry(0x80070002L, DiskAccess.MISSING), // file not found
            entry(0x80070003L, DiskAccess.MISSING), // path not found
            entry(0x80070033L, DiskAccess.MISSING), // remote computer not available
            entry(0x80070035L, DiskAccess.MISSING), // network path not found
            entry(0x80070037L, DiskAccess.MISSING), // network resource no longer available
            entry(0x8007003BL, DiskAccess.MISSING), // unexpected network error
            entry(0x80070040L, DiskAccess.MISSING), // network name no longer available
            entry(0x80070043L, DiskAccess.MISSING), // network name not found
            entry(0x800704C6L, DiskAccess.MISSING), // network not present
            entry(0x800704CFL, DiskAccess.MISSING), // network unreachable
            entry(0x800704D0L, DiskAccess.MISSING), // host unreachable
            entry(0x800704D4L, DiskAccess.MISSING), // connection aborted
            entry(0x8007051FL, DiskAccess.MISSING), // no domain controller for the login to the share
            entry(0x80048054L, DiskAccess.MISSING), // Hyper-V's own code for files out of reach
            entry(0xC03A0014L, DiskAccess.MISSING), // no provider can open the file
            entry(32772L, DiskAccess.HUNG), // timeout
            entry(0x80070079L, DiskAccess.HUNG), // semaphore timeout
            entry(0x800705B4L, DiskAccess.HUNG), // timeout
            entry(32769L, DiskAccess.DENIED), // access denied
            entry(0x80070005L, DiskAccess.DENIED), // access denied
            entry(0x80070041L, DiskAccess.DENIED), // network access denied
            entry(0x8007052EL, DiskAccess.DENIED)); // logon failure

    private DiskCodes() {}

    public static DiskAccess ofReturn(long value) {
        return BY_CODE.getOrDefault(value, DiskAccess.UNKNOWN);
    }

    /** Judges the errors of a job that has failed. */
    public static DiskAccess of(List<HostError> errors) {
        Optional<DiskAccess> byHresult = errors.stream()
                .flatMap(HostError::hresults)
                .map(BY_CODE::get)
                .filter(Objects::nonNull)
                .findFirst();
        // A job's ErrorCode may be a return value, but a job that has failed has read nothing.
        return byHresult.orElseGet(() -> BY_CODE.entrySet().stream()
                .filter(code -> code.getValue() != DiskAccess.READ)
                .filter(code -> errors.stream()
                        .anyMatch(
                                error -> error.messageId().equals(code.getKey().toString())))
                .map(Map.Entry::getValue)
                .sorted()
                .findFirst()
                .orElse(DiskAccess.UNKNOWN));
    }

    /** Judges a look that has brought no result. Only a lost way or a timeout is then said of the file. */
    public static DiskAccess of(HypervisorException failure) {
        if (failure.getCause() instanceof CimException call
                && call.wmiCode().isPresent()
                && ofReturn(call.wmiCode().getAsLong()).isLost()) {
            return ofReturn(call.wmiCode().getAsLong());
        }
        return failure.kind() == HypervisorException.Kind.TIMEOUT ? DiskAccess.HUNG : DiskAccess.UNKNOWN;
    }
}
