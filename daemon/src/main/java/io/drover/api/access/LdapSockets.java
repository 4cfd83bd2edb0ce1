package io.drover.api.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/**
 * Lends JNDI the sockets of one connection. JNDI takes only the name of a class and calls its {@link #getDefault}, so
 * the trusted authorities have to reach it through the thread.
 */
public final class LdapSockets extends SocketFactory {
    private static final ThreadLocal<SocketFactory> LENT = new ThreadLocal<>();

    private final SocketFactory sockets = Objects.requireNonNull(LENT.get());

    private LdapSockets() {}

    /** Called by JNDI. */
    public static SocketFactory getDefault() {
        return new LdapSockets();
    }

    /** Connects and binds with these settings, over TLS. JNDI checks the server's name. */
    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI takes a Hashtable, and nothing but attributes is read
    static DirContext connect(Map<String, String> settings, SSLContext tls) throws NamingException {
        Hashtable<String, String> all = new Hashtable<>(settings);
        all.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory");
        all.put("java.naming.ldap.factory.socket", LdapSockets.class.getName());
        LENT.set(tls.getSocketFactory());
        try {
            return new InitialDirContext(all);
        } finally {
            LENT.remove();
        }
    }

    @Override
    public Socket createSocket() throws IOException {
        return sockets.createSocket();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return sockets.createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return sockets.createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
        return sockets.createSocket(host, port, from, fromPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
        return sockets.createSocket(host, port, from, fromPort);
    }
}
