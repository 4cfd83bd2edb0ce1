package io.drover.sim.hyperv.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Bytes;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.MessageProp;

/**
 * Kerberos over HTTP, as on an unchanged server ([MS-WSMV] 2.2.9.1). A login holds for its TCP connection, and every
 * body must be encrypted with its key. Thread-safe.
 */
public final class EncryptedSessions {
    private static final String PROTOCOL = "application/HTTP-SPNEGO-session-encrypted";

    static final String CONTENT_TYPE =
            "multipart/encrypted;protocol=\"" + PROTOCOL + "\";boundary=\"Encrypted Boundary\"";

    private static final String BEFORE_LENGTH = "--Encrypted Boundary\r\n\tContent-Type: " + PROTOCOL
            + "\r\n\tOriginalContent: type=application/soap+xml;charset=UTF-8;Length=";
    private static final String AFTER_LENGTH =
            "\r\n--Encrypted Boundary\r\n\tContent-Type: application/octet-stream\r\n";
    private static final String END = "--Encrypted Boundary--\r\n";
    private static final Pattern BODY = Pattern.compile(
            Pattern.quote(BEFORE_LENGTH) + "(\\d{1,9})" + Pattern.quote(AFTER_LENGTH) + "(.{4})(.{32,})"
                    + Pattern.quote(END),
            Pattern.DOTALL);

    /** The sizes and the place of the rotation count in a token of RFC 4121, 4.2.6.2. */
    private static final int TOKEN_HEADER = 16;

    private static final int CONFOUNDER = 16;
    private static final int RRC_AT = 6;

    /** The server does not tell when a connection ends, so the oldest logins make room. */
    private final Cache<InetSocketAddress, Session> byCaller =
            CacheBuilder.newBuilder().maximumSize(1024).build();

    private final KerberosAuthentication kerberos;

    public EncryptedSessions(KerberosAuthentication kerberos) {
        this.kerberos = kerberos;
    }

    /** Returns whether a request logs in with Negotiate, or relies on an earlier login. */
    static boolean isMeant(HttpExchange exchange) {
        String given = exchange.getRequestHeaders().getFirst("Authorization");
        return given == null || given.startsWith("Negotiate ");
    }

    /** Returns the login in this request, or else that of its connection. */
    Optional<Session> of(HttpExchange exchange) {
        if (exchange.getRequestHeaders().containsKey("Authorization")) {
            end(exchange);
            kerberos.logIn(exchange).ifPresent(login -> byCaller.put(exchange.getRemoteAddress(), new Session(login)));
        } else if (!CONTENT_TYPE.equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
            // This may be a new connection from the port of an old one.
            end(exchange);
        }
        return Optional.ofNullable(byCaller.getIfPresent(exchange.getRemoteAddress()));
    }

    void end(HttpExchange exchange) {
        byCaller.invalidate(exchange.getRemoteAddress());
    }

    /** One connection's key and message counts. */
    record Session(GSSContext context) {
        /** Returns the request in a body; empty if it is clear, changed or repeated, or laid out as Windows cannot read it. */
        Optional<byte[]> decrypt(HttpExchange exchange, byte[] body) {
            Matcher parts = BODY.matcher(new String(body, ISO_8859_1));
            if (!CONTENT_TYPE.equals(exchange.getRequestHeaders().getFirst("Content-Type")) || !parts.matches()) {
                return Optional.empty();
            }
            int length = Integer.parseInt(parts.group(1));
            int header = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getInt(parts.start(2));
            byte[] token = parts.group(3).getBytes(ISO_8859_1);
            if (header != token.length - length
                    || ByteBuffer.wrap(token).getShort(RRC_AT) != header - TOKEN_HEADER - CONFOUNDER) {
                return Optional.empty();
            }
            try {
                MessageProp said = new MessageProp(true);
                byte[] plain = context.unwrap(token, 0, token.length, said);
                boolean isInOrder =
                        !(said.isDuplicateToken() || said.isOldToken() || said.isUnseqToken() || said.isGapToken());
                return said.getPrivacy() && isInOrder && plain.length == length ? Optional.of(plain) : Optional.empty();
            } catch (GSSException e) {
                return Optional.empty();
            }
        }

        byte[] encrypt(String envelope) throws IOException {
            byte[] plain = envelope.getBytes(StandardCharsets.UTF_8);
            byte[] token;
            try {
                token = context.wrap(plain, 0, plain.length, new MessageProp(true));
            } catch (GSSException e) {
                throw new IOException("the answer cannot be encrypted", e);
            }
            int header = token.length - plain.length;
            int trailer = header - TOKEN_HEADER - CONFOUNDER;
            ByteBuffer rotated = ByteBuffer.allocate(token.length)
                    .put(token, 0, TOKEN_HEADER)
                    .put(token, token.length - trailer, trailer)
                    .put(token, TOKEN_HEADER, CONFOUNDER + plain.length)
                    .putShort(RRC_AT, (short) trailer);
            return Bytes.concat(
                    (BEFORE_LENGTH + plain.length + AFTER_LENGTH).getBytes(ISO_8859_1),
                    ByteBuffer.allocate(Integer.BYTES)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putInt(header)
                            .array(),
                    rotated.array(),
                    END.getBytes(ISO_8859_1));
        }
    }
}
