package io.drover.hyperv.host;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.ProcessorVector;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the processor features of a host or of a running VM, and writes them as text for another agent.
 */
public final class CompatibilityVectors {
    /** A prefix for the kind, then each vector's ID, operation and bits. */
    private static final Pattern FORM =
            Pattern.compile("hyperv-vectors:(?:[0-9]{1,5}/[0-9]{1,5}/[0-9a-f]{1,16}(?:,|$)){1,64}");

    private static final String KIND = "hyperv-vectors:";
    private static final int MOST = 64;
    private static final int HEX = 16;
    private static final CimQuery NAMES =
            CimQuery.of(CimNamespace.VIRTUALIZATION, "SELECT Name FROM Msvm_ComputerSystem");

    private CompatibilityVectors() {}

    /**
     * Reads the vectors of a VM or of the host itself.
     *
     * @throws io.drover.hypervisor.HypervisorException if the host does not return them
     */
    public static List<ProcessorVector> read(HostCalls calls, CimReference system) {
        String what = "cannot read the processor compatibility vectors";
        CimResult result = calls.call(
                what,
                CimInvocation.of(HostCalls.migrations(), "GetSystemCompatibilityVectors")
                        .reference("ComputerSystem", system)
                        .build());
        if (result.returnValue() != HostCalls.DONE) {
            throw ErrorCodes.exception(what, result);
        }
        try {
            return result.embedded("CompatibilityVectors").stream()
                    .map(each -> new ProcessorVector(
                            (int) each.uint32("VectorId").orElse(0),
                            each.uint16("CompareOperation").orElse(-1),
                            each.uint64("CompatibilityInfo").orElse(0)))
                    .toList();
        } catch (CimException e) {
            throw ErrorCodes.exception(what, e);
        }
    }

    /** Reads the host's vectors. The host is listed among its own systems, as the one whose name is not a GUID. */
    public static List<ProcessorVector> ofHost(HostCalls calls) {
        return calls.list("the host's name among its systems", NAMES).stream()
                .flatMap(each -> each.text("Name").stream())
                .filter(name -> !Inventory.isGuid(name))
                .findFirst()
                .map(name -> read(calls, HostCalls.system(name)))
                .orElse(List.of());
    }

    /** Formats vectors for {@link #parse}. Returns an empty string if there are none or implausibly many. */
    public static String text(List<ProcessorVector> vectors) {
        boolean isPlain = vectors.stream().allMatch(each -> each.id() >= 0 && each.operation() >= 0);
        return vectors.isEmpty() || vectors.size() > MOST || !isPlain
                ? ""
                : vectors.stream()
                        .map(each -> each.id() + "/" + each.operation() + "/" + Long.toHexString(each.bits()))
                        .collect(Collectors.joining(",", KIND, ""));
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @throws io.drover.hypervisor.HypervisorException with {@link Kind#REFUSED} if the text is malformed
     */
    public static List<ProcessorVector> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    "vectors '" + text + "' (expected: hyperv-vectors:NUMBER/OPERATION/BITS,...)",
                    "run the same version of Drover on all nodes");
        }
        return Stream.of(text.substring(KIND.length()).split(",", -1))
                .map(each -> each.split("/", -1))
                .map(each -> new ProcessorVector(
                        Integer.parseInt(each[0]), Integer.parseInt(each[1]), Long.parseUnsignedLong(each[2], HEX)))
                .toList();
    }
}
