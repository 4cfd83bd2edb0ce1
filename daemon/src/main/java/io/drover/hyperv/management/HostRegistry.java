package io.drover.hyperv.management;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads HKEY_LOCAL_MACHINE of a host. Each method blocks, and throws {@link HypervisorException} if the host does not tell. */
public final class HostRegistry {
    private static final CimReference PROVIDER = CimReference.of(CimNamespace.CIMV2.cimClass("StdRegProv"), Map.of());
    private static final long LOCAL_MACHINE = 0x80000002L;
    private static final long NO_SUCH_KEY = 2;

    private final HostCalls calls;
    private final String failure;

    /** Takes how the message of a failure begins. */
    public HostRegistry(HostCalls calls, String failure) {
        this.calls = calls;
        this.failure = failure;
    }

    /** Returns the names of the keys in a key; empty if that does not exist. */
    public Optional<List<String>> keysIn(String key) {
        return answer(call("EnumKey", key)).map(result -> result.texts("sNames"));
    }

    /** Returns a binary value; empty if its key does not exist. */
    public Optional<byte[]> bytes(String key, String name) {
        return answer(call("GetBinaryValue", key).text("sValueName", name)).map(result -> result.bytes("uValue"));
    }

    /** Returns a DWORD; empty if its key does not exist. */
    public OptionalLong number(String key, String name) {
        return answer(call("GetDWORDValue", key).text("sValueName", name))
                .map(result -> result.uint32("uValue"))
                .orElse(OptionalLong.empty());
    }

    private static CimInvocation.Builder call(String method, String key) {
        return CimInvocation.of(PROVIDER, method)
                .number("hDefKey", LOCAL_MACHINE)
                .text("sSubKeyName", key);
    }

    private Optional<CimResult> answer(CimInvocation.Builder call) {
        CimResult result = calls.call(failure, call.build());
        if (result.returnValue() != HostCalls.DONE && result.returnValue() != NO_SUCH_KEY) {
            throw ErrorCodes.exception(failure, HypervProblem.UNKNOWN, "registry error " + result.returnValue());
        }
        return Optional.of(result).filter(found -> found.returnValue() == HostCalls.DONE);
    }
}
