package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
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
    private static final String STORE =
            "SOFTWARE\\Microsoft\\SystemCertificates\\Shielded VM Local Certificates\\Certificates";

    /** CERT_KEY_PROV_INFO_PROP_ID, which names the private key. The key itself is stored elsewhere. */
    private static final int KEY_LOCATION = 2;

    private static final int CERTIFICATE = 32;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private final HostRegistry registry;

    /** By thumbprint. A large cluster has two for each host, and each takes a call to read. */
    private final Map<String, byte[]> known = new HashMap<>();

    GuardianCertificates(HostCalls calls) {
        registry = new HostRegistry(calls, "cannot read the certificates of TPM guardians");
    }

    /**
     * Returns the certificates that have a private key, in DER.
     *
     * @throws HypervisorException if the store cannot be read
     */
    synchronized List<byte[]> withKeys() {
        List<String> thumbprints = registry.keysIn(STORE).orElse(List.of());
        known.keySet().retainAll(thumbprints);
        for (String thumbprint : thumbprints) {
            if (!known.containsKey(thumbprint)) {
                registry.bytes(STORE + "\\" + thumbprint, "Blob")
                        .flatMap(GuardianCertificates::parse)
                        .ifPresent(certificate -> known.put(thumbprint, certificate));
            }
        }
        return List.copyOf(known.values());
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
