package io.drover.hyperv.moves;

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
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks offline whether a host has the processor features a VM needs. Vectors with the same ID are compared using the
 * operation that the vector names, with the VM's on the left (Msvm_CompatibilityVector).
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
     * One vector.
     *
     * @param id VectorId
     * @param operation CompareOperation, 0 to 9
     * @param bits CompatibilityInfo, unsigned
     */
    public record Vector(int id, int operation, long bits) {
        private boolean fits(Vector host) {
            return switch (operation) {
                case 0 -> bits == host.bits;
                case 1 -> (bits & host.bits) == host.bits;
                case 2 -> (bits & host.bits) == bits;
                case 3 -> (bits & host.bits) == 0;
                case 4 -> Long.compareUnsigned(bits, host.bits) > 0;
                case 5 -> Long.compareUnsigned(bits, host.bits) >= 0;
                case 6 -> Long.compareUnsigned(bits, host.bits) < 0;
                case 7 -> Long.compareUnsigned(bits, host.bits) <= 0;
                case 8 -> host.bits != 0 && Long.remainderUnsigned(bits, host.bits) == 0;
                case 9 -> bits != 0 && Long.remainderUnsigned(host.bits, bits) == 0;
                // An unknown operation counts as not satisfied.
                default -> false;
            };
        }
    }

    /**
     * Reads the vectors of a VM or of the host itself.
     *
     * @throws io.drover.hypervisor.HypervisorException if the host does not return them
     */
    static List<Vector> read(HostCalls calls, CimReference system) {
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
                    .map(each -> new Vector(
                            (int) each.uint32("VectorId").orElse(0),
                            each.uint16("CompareOperation").orElse(-1),
                            each.uint64("CompatibilityInfo").orElse(0)))
                    .toList();
        } catch (CimException e) {
            throw ErrorCodes.exception(what, e);
        }
    }

    /** Reads the host's vectors. The host is listed among its own systems, as the one whose name is not a GUID. */
    public static List<Vector> ofHost(HostCalls calls) {
        return calls.list("the host's name among its systems", NAMES).stream()
                .flatMap(each -> each.text("Name").stream())
                .filter(name -> !Inventory.isGuid(name))
                .findFirst()
                .map(name -> read(calls, HostCalls.system(name)))
                .orElse(List.of());
    }

    /** Formats vectors for {@link #parse}. Returns an empty string if there are none or implausibly many. */
    static String text(List<Vector> vectors) {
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
    static List<Vector> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    "vectors '" + text + "' (expected: hyperv-vectors:NUMBER/OPERATION/BITS,...)",
                    "run the same version of Drover on all nodes");
        }
        return Stream.of(text.substring(KIND.length()).split(",", -1))
                .map(each -> each.split("/", -1))
                .map(each -> new Vector(
                        Integer.parseInt(each[0]), Integer.parseInt(each[1]), Long.parseUnsignedLong(each[2], HEX)))
                .toList();
    }

    /** Returns the VM's first vector that the host does not satisfy, or empty if the VM can run there. */
    static Optional<Vector> misfit(List<Vector> vm, List<Vector> host) {
        return vm.stream()
                .filter(each ->
                        host.stream().filter(other -> other.id() == each.id()).noneMatch(each::fits))
                .findFirst();
    }
}
