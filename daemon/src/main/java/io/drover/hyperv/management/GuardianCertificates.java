package io.drover.hyperv.management;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the certificate store in which Hyper-V looks for the keys of virtual TPMs. Imported certificates work there
 * without being listed as a guardian. WMI has no class for certificates, so this reads the store's registry keys. Blocks.
 */
final class GuardianCertificates {
    private static final CimReference REGISTRY = CimReference.of(CimNamespace.CIMV2.cimClass("StdRegProv"), Map.of());
    private static final long LOCAL_MACHINE = 0x80000002L;
    private static final String STORE =
            "SOFTWARE\\Microsoft\\SystemCertificates\\Shielded VM Local Certificates\\Certificates";
    private static final long NO_SUCH_KEY = 2;

    /** CERT_KEY_PROV_INFO_PROP_ID, which names the private key. The key itself is stored elsewhere. */
    private static final int KEY_LOCATION = 2;

    private static final int CERTIFICATE = 32;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private final HostCalls calls;

    /** By thumbprint. A large cluster has two for each host, and each takes a call to read. */
    private final Map<String, byte[]> known = new HashMap<>();

    GuardianCertificates(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns the certificates that have a private key, in DER.
     *
     * @throws HypervisorException if the store cannot be read
     */
    synchronized List<byte[]> withKeys() {
        List<String> thumbprints = answer(call("EnumKey", STORE))
                .map(result -> result.texts("sNames"))
                .orElse(List.of());
        known.keySet().retainAll(thumbprints);
        for (String thumbprint : thumbprints) {
            if (!known.containsKey(thumbprint)) {
                answer(call("GetBinaryValue", STORE + "\\" + thumbprint).text("sValueName", "Blob"))
                        .flatMap(result -> parse(result.bytes("uValue")))
                        .ifPresent(certificate -> known.put(thumbprint, certificate));
            }
        }
        return List.copyOf(known.values());
    }

    private static CimInvocation.Builder call(String method, String key) {
        return CimInvocation.of(REGISTRY, method)
                .number("hDefKey", LOCAL_MACHINE)
                .text("sSubKeyName", key);
    }

    private Optional<CimResult> answer(CimInvocation.Builder call) {
        String what = "cannot read the certificates of TPM guardians";
        CimResult result = calls.call(what, call.build());
        if (result.returnValue() != HostCalls.DONE && result.returnValue() != NO_SUCH_KEY) {
            throw ErrorCodes.exception(what, HypervProblem.UNKNOWN, "registry error " + result.returnValue());
        }
        return Optional.of(result).filter(found -> found.returnValue() == HostCalls.DONE);
    }

    /** An entry is a sequence of properties, each with its number, a reserved value, its length and its data. */
    private static Optional<byte[]> parse(byte[] entry) {
        ByteBuffer rest = ByteBuffer.wrap(entry).order(ByteOrder.LITTLE_ENDIAN);
        Map<Integer, byte[]> properties = new HashMap<>();
        while (rest.remaining() >= HEADER_BYTES) {
            int number = rest.getInt();
            int length = rest.position(rest.position() + Integer.BYTES).getInt();
            if (length < 0 || length > rest.remaining()) {
                return Optional.empty();
            }
            byte[] data = new byte[length];
            rest.get(data);
            properties.put(number, data);
        }
        return Optional.ofNullable(properties.get(CERTIFICATE)).filter(_ -> properties.containsKey(KEY_LOCATION));
    }
}
