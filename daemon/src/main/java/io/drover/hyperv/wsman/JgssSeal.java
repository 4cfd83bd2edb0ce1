package io.drover.hyperv.wsman;

import com.google.common.primitives.Bytes;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.platform.remote.RemoteText;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.MessageProp;

/**
 * Seals with the JDK's Kerberos. Its wrap tokens (RFC 4121, 4.2.6.2) end with a trailer, which WinRM expects before the
 * text, so they are rotated as section 4.2.5 allows.
 */
final class JgssSeal implements Seal {
    private static final short AES_WRAP_TOKEN = 0x0504;
    private static final int FILLER_COUNT_AT = 4;
    private static final int ROTATION_AT = 6;
    private static final int TOKEN_HEADER_BYTES = 16;
    private static final int CONFOUNDER_BYTES = 16;

    private final GSSContext context;

    /** Takes an established context, and leaves its disposal to the caller. */
    JgssSeal(GSSContext context) {
        this.context = context;
    }

    @Override
    public Sealed seal(byte[] plain) {
        MessageProp protection = new MessageProp(0, true);
        byte[] token;
        try {
            token = context.wrap(plain, 0, plain.length, protection);
        } catch (GSSException e) {
            throw failure("Kerberos cannot encrypt the request", e);
        }
        if (!protection.getPrivacy() || !isAesWithoutFiller(token)) {
            throw CimException.of(Kind.KERBEROS_OTHER, "the ticket's key is not for AES, and protects too little")
                    .remedy("expected: AES among the encryption types of the host's account, or HTTPS")
                    .build();
        }
        int headerBytes = token.length - plain.length;
        byte[] rotated = rotated(token, headerBytes - TOKEN_HEADER_BYTES - CONFOUNDER_BYTES);
        return new Sealed(Arrays.copyOf(rotated, headerBytes), Arrays.copyOfRange(rotated, headerBytes, token.length));
    }

    /** Returns the token with so many of its last bytes moved to just after its header. No checksum covers the count. */
    private static byte[] rotated(byte[] token, int count) {
        byte[] rotated = token.clone();
        ByteBuffer fields = ByteBuffer.wrap(rotated);
        Bytes.rotate(rotated, count - fields.getShort(ROTATION_AT), TOKEN_HEADER_BYTES, rotated.length);
        fields.putShort(ROTATION_AT, (short) count);
        return rotated;
    }

    @Override
    public byte[] unseal(Sealed message) {
        byte[] token = Bytes.concat(message.header(), message.data());
        if (!isAesWithoutFiller(token)) {
            // The JDK would return the filler as a part of the text.
            throw CimException.protocol("it is no Kerberos token for AES without filler (expected: EC 0, or HTTPS)");
        }
        MessageProp protection = new MessageProp(0, true);
        byte[] plain;
        try {
            plain = context.unwrap(token, 0, token.length, protection);
        } catch (GSSException | IndexOutOfBoundsException | NegativeArraySizeException e) {
            // The JDK trusts some lengths in a token.
            throw failure("it was changed on its way, or has another key", e);
        }
        if (!protection.getPrivacy()) {
            throw CimException.protocol("it is signed, but not encrypted");
        } else if (protection.isDuplicateToken()
                || protection.isOldToken()
                || protection.isUnseqToken()
                || protection.isGapToken()) {
            throw CimException.protocol("it is a repetition, or out of order");
        }
        return plain;
    }

    private static boolean isAesWithoutFiller(byte[] token) {
        ByteBuffer fields = ByteBuffer.wrap(token);
        return token.length > TOKEN_HEADER_BYTES + CONFOUNDER_BYTES
                && fields.getShort(0) == AES_WRAP_TOKEN
                && fields.getShort(FILLER_COUNT_AT) == 0;
    }

    private static CimException failure(String what, Exception cause) {
        return CimException.of(Kind.PROTOCOL, what + ": " + RemoteText.of(String.valueOf(cause.getMessage())))
                .cause(cause)
                .build();
    }
}
