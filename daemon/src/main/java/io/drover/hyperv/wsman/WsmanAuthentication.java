package io.drover.hyperv.wsman;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** How a session authenticates. */
public sealed interface WsmanAuthentication {
    /**
     * Kerberos in SPNEGO for the service {@code HTTP/<host>}. The host must be a name, not an address. Over HTTP, the
     * ticket's key encrypts the messages.
     *
     * @param ticket the ticket source
     * @param mutual whether each successful response must prove that the host knows the service key. TLS has already
     *     authenticated the host, so turning this off loses only the second proof
     * @param localCertificate has a client certificate, with which to log in while there is no ticket. Without one,
     *     a session with its own host uses Windows' local login then
     */
    record Kerberos(Ticket ticket, boolean mutual, Optional<SSLContext> localCertificate)
            implements WsmanAuthentication {
        public Kerberos(Ticket ticket, boolean mutual) {
            this(ticket, mutual, Optional.empty());
        }

        /** Returns Kerberos with mutual authentication. */
        public static Kerberos with(Ticket ticket) {
            return new Kerberos(ticket, true);
        }
    }

    /** Where a ticket comes from. */
    sealed interface Ticket {
        /**
         * Returns the tickets of the process's account. Windows keeps them itself, and Java can reach them only through
         * the system. Elsewhere they are in the default cache that {@code kinit} fills.
         */
        static Ticket ofProcess(boolean isWindows) {
            return isWindows ? new OfSystem() : new Cache(Optional.empty());
        }

        /**
         * The system's tickets: on Windows, those of the process's account, through SSPI. The first session to make a
         * call decides for the whole process. A session that fetches its own tickets can follow one that uses the
         * system's, but not the other way round.
         */
        record OfSystem() implements Ticket {}

        /**
         * A cache that another program, such as {@code kinit}, keeps filled.
         *
         * @param file the cache; if empty, the one KRB5CCNAME names, else the system default
         */
        record Cache(Optional<Path> file) implements Ticket {}

        /**
         * A keytab, used to fetch tickets on demand.
         *
         * @param principal the key's owner, such as {@code drover@CORP.EXAMPLE}
         */
        record Keytab(String principal, Path file) implements Ticket {}
    }

    /**
     * Windows chooses between Kerberos and NTLM, and encrypts the messages. Only over HTTP, and only on Windows. NTLM does
     * not prove who the host is, so the process's account is only for its own host.
     *
     * @param account empty for that of the process
     */
    record Negotiate(Optional<Account> account) implements WsmanAuthentication {
        /** An account's name, as {@code NAME}, {@code DOMAIN\NAME} or {@code NAME@DOMAIN}, and its password. */
        public record Account(String user, String password) {
            @Override
            public String toString() {
                return user;
            }
        }
    }

    /** The session's TLS client certificate. The host must map it to an account. */
    record ClientCertificate() implements WsmanAuthentication {}

    /**
     * A user name and password in each request. Hosts reject this by default.
     *
     * @param password called for each request, so the password can change; never stored
     */
    record Basic(String user, Supplier<char[]> password) implements WsmanAuthentication {
        @Override
        public String toString() {
            return "Basic[user=" + user + "]";
        }
    }
}
