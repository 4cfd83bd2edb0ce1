package io.drover.sim.samba;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hierynomus.mssmb2.SMB2Dialect;
import com.hierynomus.protocol.commons.socket.ProxySocketFactory;
import com.hierynomus.smbj.SMBClient;
import com.hierynomus.smbj.SmbConfig;
import com.hierynomus.smbj.auth.AuthenticationContext;
import com.hierynomus.smbj.common.SMBRuntimeException;
import com.hierynomus.smbj.share.DiskShare;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A host's SMB 3 connection. It reconnects after the server has dropped it; handles do not survive that. Calls throw
 * {@link SMBRuntimeException}. Thread-safe.
 */
final class HostConnection {
    private static final Duration DRAIN_LIMIT = Duration.ofMillis(300);

    private final String account;
    private final String hostAddress;
    private final String serverAddress;
    private final Object connecting = new Object();
    private @Nullable DiskShare share;
    private Socket socket = new Socket();
    private boolean isEnabled = true;
    private boolean isSuspended;
    private int activeCalls;

    HostConnection(String account, String hostAddress, String serverAddress) {
        this.account = account;
        this.hostAddress = hostAddress;
        this.serverAddress = serverAddress;
    }

    @CanIgnoreReturnValue
    <T> T call(Function<DiskShare, T> request) {
        enter();
        try {
            return request.apply(connected());
        } finally {
            leave();
        }
    }

    void run(Consumer<DiskShare> request) {
        call(current -> {
            request.accept(current);
            return true;
        });
    }

    private synchronized void enter() {
        try {
            while (isSuspended && isEnabled) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SMBRuntimeException(e);
        }
        requireEnabled();
        activeCalls++;
    }

    private synchronized void leave() {
        activeCalls--;
        notifyAll();
    }

    private void requireEnabled() {
        if (!isEnabled) {
            throw new SMBRuntimeException("the host of " + account + " has no power");
        }
    }

    /**
     * Holds new calls back, and gives active ones a moment to finish. A request that is sent during an outage waits for
     * TCP's exponential back-off, which would prolong the outage by up to its own length.
     */
    synchronized void suspend() {
        isSuspended = true;
        long end = System.nanoTime() + DRAIN_LIMIT.toNanos();
        try {
            while (activeCalls > 0 && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void resume() {
        isSuspended = false;
        notifyAll();
    }

    /** Fails all active and future calls, without logging off. */
    synchronized void disable() {
        isEnabled = false;
        notifyAll();
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void enable() {
        isEnabled = true;
    }

    synchronized boolean isEnabled() {
        return isEnabled;
    }

    synchronized boolean isSuspended() {
        return isSuspended;
    }

    synchronized boolean isUsable() {
        return isEnabled && !isSuspended;
    }

    private DiskShare connected() {
        synchronized (connecting) {
            if (share == null
                    || !share.isConnected()
                    || !share.getTreeConnect().getSession().getConnection().isConnected()) {
                share = connect();
            }
            return share;
        }
    }

    private DiskShare connect() {
        SmbConfig config = SmbConfig.builder()
                .withDialects(SMB2Dialect.SMB_3_1_1)
                .withDirectoryLeasingEnabled(false)
                .withTimeout(1, TimeUnit.DAYS)
                .withSocketFactory(new ProxySocketFactory() {
                    @Override
                    public Socket createSocket(String address, int port) throws IOException {
                        Socket created = replaceSocket();
                        created.connect(new InetSocketAddress(address, port));
                        return created;
                    }
                })
                .build();
        try {
            return (DiskShare) new SMBClient(config)
                    .connect(serverAddress)
                    .authenticate(
                            new AuthenticationContext(account, SambaServer.PASSWORD.toCharArray(), SambaServer.DOMAIN))
                    .connectShare(SambaServer.SHARE);
        } catch (IOException e) {
            throw new SMBRuntimeException(e);
        }
    }

    private synchronized Socket replaceSocket() throws IOException {
        requireEnabled();
        socket.close();
        socket = new Socket(Proxy.NO_PROXY);
        socket.setTcpNoDelay(true);
        // Closing discards unsent data, as a power failure does.
        socket.setSoLinger(true, 0);
        // Fails once the link is gone, so that no packet takes the default route.
        socket.bind(new InetSocketAddress(hostAddress, 0));
        return socket;
    }
}
