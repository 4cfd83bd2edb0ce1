package io.drover.hyperv.wsman;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and reads the HTTP bodies that carry encrypted messages ([MS-WSMV] 2.2.9.1). They only resemble MIME. */
final class SealedBodies {
    private static final String MEDIA_TYPE = "multipart/encrypted";
    private static final String PROTOCOL = "application/HTTP-SPNEGO-session-encrypted";
    private static final String BOUNDARY = "--Encrypted Boundary";
    private static final String END = BOUNDARY + "--";

    static final String CONTENT_TYPE = MEDIA_TYPE + ";protocol=\"" + PROTOCOL + "\";boundary=\"Encrypted Boundary\"";

    private static final Pattern BEGINNING = Pattern.compile("""
            --Encrypted Boundary\r
            \t?Content-Type: ?application/HTTP-(?:SPNEGO|Kerberos)-session-encrypted\r
            \t?OriginalContent: ?type=.{0,100};Length=(\\d{1,9})\r
            --Encrypted Boundary\r
            \t?Content-Type: ?application/octet-stream\r
            """, Pattern.CASE_INSENSITIVE);

    private SealedBodies() {}

    static boolean isSealed(String contentType) {
        return contentType.regionMatches(true, 0, MEDIA_TYPE, 0, MEDIA_TYPE.length());
    }

    /** Returns the body for a document. Throws {@link CimException} rather than return one that can be read. */
    static byte[] write(String document, Seal seal) {
        byte[] plain = document.getBytes(StandardCharsets.UTF_8);
        Seal.Sealed sealed = seal.seal(plain);
        if (Arrays.equals(sealed.data(), plain)) {
            throw CimException.protocol("the login gives no key for encryption");
        }
        String beginning = BOUNDARY + "\r\n\tContent-Type: " + PROTOCOL + "\r\n\tOriginalContent: type="
                + WsmanNames.CONTENT_TYPE + ";Length=" + sealed.data().length + "\r\n" + BOUNDARY
                + "\r\n\tContent-Type: application/octet-stream\r\n";
        return Bytes.concat(
                beginning.getBytes(StandardCharsets.US_ASCII),
                ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(sealed.header().length)
                        .array(),
                sealed.header(),
                sealed.data(),
                (END + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the document in a body, or throws {@link CimException} with the reason to refuse it. */
    static byte[] read(byte[] body, Seal seal) {
        // One character for each byte. The encrypted parts may contain anything, so only the last boundary counts.
        String text = new String(body, StandardCharsets.ISO_8859_1).stripTrailing();
        Matcher beginning = BEGINNING.matcher(text);
        int end = text.length() - END.length();
        if (!beginning.lookingAt() || !text.endsWith(END) || end - beginning.end() < Integer.BYTES) {
            throw CimException.protocol("its parts are malformed");
        }
        int headerAt = beginning.end() + Integer.BYTES;
        int headerBytes = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getInt(beginning.end());
        if (headerBytes < 1 || headerBytes >= end - headerAt) {
            throw CimException.protocol("its parts are malformed");
        }
        byte[] data = Arrays.copyOfRange(body, headerAt + headerBytes, end);
        byte[] plain = seal.unseal(new Seal.Sealed(Arrays.copyOfRange(body, headerAt, headerAt + headerBytes), data));
        if (Arrays.equals(plain, data)) {
            throw CimException.protocol("it is signed, but not encrypted");
        } else if (plain.length != Integer.parseInt(beginning.group(1))) {
            throw CimException.protocol("it has " + plain.length + " bytes, and announces " + beginning.group(1));
        }
        return plain;
    }
}
