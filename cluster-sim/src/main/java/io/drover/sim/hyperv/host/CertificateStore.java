package io.drover.sim.hyperv.host;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The certificates of a host's guardians, as the registry has them. */
final class CertificateStore {
    private static final String KEY =
            "SOFTWARE\\Microsoft\\SystemCertificates\\Shielded VM Local Certificates\\Certificates";
    private final EmulatedHost host;

    CertificateStore(EmulatedHost host) {
        this.host = host;
    }

    /** Returns the keys in a key of the registry; empty if that is not the store. */
    Optional<List<String>> keysIn(String key) {
        return key.equalsIgnoreCase(KEY)
                ? Optional.of(certificates().map(CertificateStore::thumbprint).toList())
                : Optional.empty();
    }

    /** Returns a binary value of the registry; empty if it is no certificate. */
    Optional<List<Long>> bytes(String key, String name) {
        return certificates()
                .filter(each -> key.equalsIgnoreCase(KEY + "\\" + thumbprint(each)) && name.equals("Blob"))
                .map(CertificateStore::entry)
                .findFirst();
    }

    private Stream<byte[]> certificates() {
        return host.equipment().keys().stream()
                .flatMap(maker -> Stream.of(KeyProtectors.SIGNING + maker, KeyProtectors.ENCRYPTION + maker))
                .map(text -> text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String thumbprint(byte[] certificate) {
        return HexFormat.of().withUpperCase().formatHex(certificate);
    }

    /** Property 2 says where the private key is, and property 32 is the certificate. */
    private static List<Long> entry(byte[] certificate) {
        ByteBuffer entry =
                ByteBuffer.allocate(7 * Integer.BYTES + certificate.length).order(ByteOrder.LITTLE_ENDIAN);
        entry.putInt(2).putInt(1).putInt(Integer.BYTES).putInt(0);
        entry.putInt(32).putInt(1).putInt(certificate.length).put(certificate);
        return IntStream.range(0, entry.limit())
                .mapToObj(index -> Byte.toUnsignedLong(entry.get(index)))
                .toList();
    }
}
