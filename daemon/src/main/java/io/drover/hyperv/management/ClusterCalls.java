package io.drover.hyperv.management;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Queries and methods of root/MSCluster. Blocks, and throws {@link HypervisorException} if a call fails. */
record ClusterCalls(HostCalls calls) {
    /** Only these resources are asked for their private properties, because a cloud witness has its token there. */
    static final String VM_RESOURCES =
            "SELECT Name,OwnerGroup,PrivateProperties FROM MSCluster_Resource WHERE Type = 'Virtual Machine'";

    /** The upper half of a Win32 error as an HRESULT. */
    private static final long WIN32_ERRORS = 0x8007;

    /** ERROR_IO_PENDING, with which Windows accepts a drain or a move. */
    private static final long IO_PENDING = 0x800703E5L;

    List<CimInstance> list(String wql) {
        return calls.list("the Windows cluster", query(wql));
    }

    static CimQuery query(String wql) {
        return CimQuery.of(CimNamespace.CLUSTER, wql);
    }

    static CimReference reference(String type, String name) {
        return CimReference.of(CimNamespace.CLUSTER.cimClass(type), "Name", name);
    }

    static String name(CimInstance row) {
        return row.text("Name").orElse("");
    }

    static String group(CimInstance resource) {
        return resource.text("OwnerGroup").orElse("");
    }

    /** Returns a key of the object at one end of an association. */
    static String end(CimInstance link, String end, String key) {
        return link.reference(end)
                .flatMap(object -> object.key(key))
                .orElseThrow(() -> unexpected(link + " has no " + key + " in its " + end));
    }

    /** Returns the nodes that all these resources may run on. Each takes a call, so they are asked side by side. */
    List<String> possibleOwners(List<String> resources) {
        List<List<String>> lists =
                resources.stream().map(resource -> ReadAhead.of(() -> possibleOwners(resource))).toList().stream()
                        .map(Supplier::get)
                        .toList();
        return lists.stream()
                .findFirst()
                .orElseThrow(() -> unexpected("the Windows cluster lists a role without resources"))
                .stream()
                .filter(node -> lists.stream().allMatch(list -> list.stream().anyMatch(node::equalsIgnoreCase)))
                .toList();
    }

    /** A resource may run at least where it is. */
    private List<String> possibleOwners(String resource) {
        List<String> nodes = invoke(CimInvocation.of(reference("MSCluster_Resource", resource), "GetPossibleOwners"))
                .texts("NodeNames");
        if (nodes.isEmpty()) {
            throw unexpected("the Windows cluster lists no possible owner of '" + resource + "'");
        }
        return nodes;
    }

    private static HypervisorException unexpected(String what) {
        return new HypervisorException(HypervisorException.Kind.FAILED, what, "Run Get-ClusterResource on the host.");
    }

    /** Microsoft's documents spell the property VmId, and its clients VmID. */
    static Optional<String> guidOf(CimInstance resource) {
        return resource.embedded("PrivateProperties").stream()
                .flatMap(own -> own.text("VmID").or(() -> own.text("VmId")).stream())
                .map(guid -> guid.toUpperCase(Locale.ROOT))
                .findFirst();
    }

    /** These methods have no return value, and fail with a fault. */
    @CanIgnoreReturnValue
    CimResult invoke(CimInvocation.Builder call) {
        CimInvocation invocation = call.build();
        try {
            return calls.callOrThrow(invocation);
        } catch (CimException e) {
            throw refusal(invocation, e);
        }
    }

    /**
     * Makes a call whose outcome only the polls can show, and returns its fault. The kind is {@code REFUSED} if the fault
     * says why nothing was done, {@code TIMEOUT} if no answer has arrived, and otherwise {@code FAILED}.
     */
    Optional<HypervisorException> request(CimInvocation call) {
        try {
            var _ = calls.callOrThrow(call);
            return Optional.empty();
        } catch (CimException e) {
            HypervisorException worded = refusal(call, e);
            return Optional.of(
                    new HypervisorException(kindOf(e), String.valueOf(worded.getMessage()), worded.remedy(), e));
        }
    }

    private static HypervisorException.Kind kindOf(CimException fault) {
        long code = fault.wmiCode().orElse(0);
        if (!fault.isOutcomeUnknown() || (code >>> 16 == WIN32_ERRORS && code != IO_PENDING)) {
            return HypervisorException.Kind.REFUSED;
        }
        return fault.kind() == CimException.Kind.INTERNAL_ERROR
                ? HypervisorException.Kind.FAILED
                : HypervisorException.Kind.TIMEOUT;
    }

    /** Puts Windows' own reason first, because a status shows only the beginning of a long message. */
    private static HypervisorException refusal(CimInvocation invocation, CimException fault) {
        HypervisorException failure = ErrorCodes.exception(invocation + " failed", fault);
        long code = fault.wmiCode().orElse(0);
        String call = invocation + (code == 0 ? "" : ", WMI code 0x" + Long.toHexString(code));
        return fault.evidence()
                .map(why -> new HypervisorException(failure.kind(), why + " (" + call + ")", failure.remedy(), fault))
                .orElse(failure);
    }
}
