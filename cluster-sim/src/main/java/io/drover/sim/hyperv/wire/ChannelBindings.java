package io.drover.sim.hyperv.wire;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.util.BigIntegers;

/**
 * Finds the channel binding in a Kerberos token that was accepted. The JDK cannot be asked for it, and would expect
 * another form than Windows does. This follows RFC 4120, 4121 and 3962, and knows only AES keys with SHA-1.
 */
final class ChannelBindings {
    /** The identifier of Kerberos, and the mark of a request. */
    private static final String BEFORE_REQUEST = "06092a864886f7120102020100";

    private static final int BLOCK = 16;
    private static final int SIGNATURE_BYTES = 12;
    private static final int TICKET_USAGE = 2;
    private static final int AUTHENTICATOR_USAGE = 11;

    enum Verdict {
        RIGHT,
        WRONG,
        ABSENT
    }

    private ChannelBindings() {}

    /** @param certificate the host's own, which is signed with SHA-256 */
    static Verdict judge(byte[] token, KeyTab keys, Certificate certificate) {
        try {
            byte[] given = Arrays.copyOfRange(checksum(token, keys), 4, 4 + BLOCK);
            if (Arrays.equals(given, new byte[BLOCK])) {
                return Verdict.ABSENT;
            }
            return Arrays.equals(given, expected(certificate)) ? Verdict.RIGHT : Verdict.WRONG;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("the token cannot be read", e);
        }
    }

    /** Two addresses of no type and no length come first. */
    private static byte[] expected(Certificate certificate) throws GeneralSecurityException {
        byte[] kind = "tls-server-end-point:".getBytes(StandardCharsets.US_ASCII);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        ByteBuffer binding = ByteBuffer.allocate(20 + kind.length + hash.length).order(ByteOrder.LITTLE_ENDIAN);
        binding.putInt(16, kind.length + hash.length).position(20).put(kind).put(hash);
        return MessageDigest.getInstance("MD5").digest(binding.array());
    }

    private static byte[] checksum(byte[] token, KeyTab keys) throws IOException, GeneralSecurityException {
        int at = (HexFormat.of().formatHex(token).indexOf(BEFORE_REQUEST) + BEFORE_REQUEST.length()) / 2;
        ASN1Encodable request = message(Arrays.copyOfRange(token, at, token.length));
        ASN1Encodable ticket = ((ASN1TaggedObject) field(request, 3)).getExplicitBaseObject();
        String service = Stream.of(((ASN1Sequence) field(field(ticket, 2), 1)).toArray())
                        .map(Object::toString)
                        .collect(Collectors.joining("/"))
                + "@" + field(ticket, 1);
        int type = ((ASN1Integer) field(field(ticket, 3), 0)).intValueExact();
        byte[] key = Stream.of(keys.getKeys(new KerberosPrincipal(service)))
                .filter(each -> each.getKeyType() == type)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("no key for " + service))
                .getEncoded();
        byte[] session = octets(field(field(decrypt(field(ticket, 3), key, TICKET_USAGE), 1), 1));
        return octets(field(field(decrypt(field(request, 4), session, AUTHENTICATOR_USAGE), 3), 1));
    }

    private static ASN1Encodable message(byte[] bytes) throws IOException {
        try (ASN1InputStream in = new ASN1InputStream(bytes)) {
            return ((ASN1TaggedObject) in.readObject()).getExplicitBaseObject();
        }
    }

    private static ASN1Encodable field(ASN1Encodable sequence, int tag) {
        return Stream.of(((ASN1Sequence) sequence).toArray())
                .map(ASN1TaggedObject.class::cast)
                .filter(each -> each.getTagNo() == tag)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the token has no field " + tag))
                .getExplicitBaseObject();
    }

    private static byte[] octets(ASN1Encodable field) {
        return ((ASN1OctetString) field).getOctets();
    }

    private static ASN1Encodable decrypt(ASN1Encodable encrypted, byte[] key, int usage)
            throws IOException, GeneralSecurityException {
        byte[] text = octets(field(encrypted, 2));
        Cipher cipher = Cipher.getInstance("AES/CTS/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, derived(key, usage), new IvParameterSpec(new byte[BLOCK]));
        byte[] plain = cipher.doFinal(text, 0, text.length - SIGNATURE_BYTES);
        return message(Arrays.copyOfRange(plain, BLOCK, plain.length));
    }

    @SuppressWarnings("InsecureCryptoUsage") // RFC 3961 derives a key block by block
    private static SecretKeySpec derived(byte[] key, int usage) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"));
        byte[] first = cipher.doFinal(folded((long) usage << Byte.SIZE | 0xAA));
        byte[] both = ByteBuffer.allocate(2 * BLOCK)
                .put(first)
                .put(cipher.doFinal(first))
                .array();
        return new SecretKeySpec(both, 0, key.length, "AES");
    }

    /** Spreads 40 bits over a block: sixteen copies, each turned 13 bits further, are added with end-around carry. */
    private static byte[] folded(long constant) {
        BigInteger copies = BigInteger.ZERO;
        for (int copy = 0; copy < BLOCK; copy++) {
            int turn = 13 * copy % 40;
            long turned = (constant >>> turn | constant << (40 - turn)) & ((1L << 40) - 1);
            copies = copies.shiftLeft(40).or(BigInteger.valueOf(turned));
        }
        return BigIntegers.asUnsignedByteArray(
                BLOCK, copies.mod(BigInteger.ONE.shiftLeft(128).subtract(BigInteger.ONE)));
    }
}
