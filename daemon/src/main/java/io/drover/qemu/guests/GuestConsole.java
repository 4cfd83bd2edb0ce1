package io.drover.qemu.guests;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.host.HostProgram;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Connects a person to a guest's serial port, on the guest's host. */
public final class GuestConsole {
    /** Ctrl-], as in telnet and virsh. */
    private static final int ESCAPE = 0x1d;

    /** After the end of piped input, the guest's answer is taken to be over once it has been silent for this long. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final int BUFFER_BYTES = 4096;

    private final GuestFolder folder;
    private final VmId vm;
    private final Semaphore output = new Semaphore(0);

    private GuestConsole(GuestFolder folder, VmId vm) {
        this.folder = folder;
        this.vm = vm;
    }

    /**
     * Returns the console of a guest, or empty if it has no QEMU in this host's folder.
     *
     * @throws HypervisorException if this account may not look there
     */
    public static Optional<GuestConsole> of(HypervisorConfig.Qemu config, VmId vm) {
        GuestFolder folder =
                GuestFolder.ofAgent(config.directory().toAbsolutePath().normalize(), vm);
        return QemuProcess.of(folder.pidFile()).map(process -> new GuestConsole(folder, vm));
    }

    /**
     * Copies both ways until the input has Ctrl-] or ends, or the guest leaves.
     *
     * @param isTerminal whether the input is this process's terminal, which then passes every key on
     * @return whether the guest is still here
     * @throws HypervisorException if the console is in use or cannot be reached
     */
    public boolean attach(InputStream in, OutputStream out, boolean isTerminal) {
        String what = "open the console of VM '" + vm + "'";
        if (!Files.exists(folder.console())) {
            throw QemuFailure.refused(what, "an earlier version of Drover started it", "migrate or restart it once");
        }
        // QEMU would let a second visitor wait without a word. The log is the one file there that nobody else locks.
        try (FileChannel mark = FileChannel.open(folder.startLog(), StandardOpenOption.WRITE);
                FileLock lock = mark.tryLock()) {
            if (lock == null) {
                throw QemuFailure.refused(what, "somebody else has it open", "try again once they have left");
            }
            try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(folder.console()))) {
                return isTerminal ? copyRaw(socket, in, out) : copy(socket, in, out);
            }
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED,
                    "cannot " + what + ": " + e,
                    "run this as root, or under the agent's account",
                    e);
        }
    }

    private boolean copyRaw(SocketChannel socket, InputStream in, OutputStream out) {
        String before = terminal("-g");
        Thread restore = new Thread(() -> terminal(before));
        Runtime.getRuntime().addShutdownHook(restore);
        try {
            terminal("raw", "-echo");
            return copy(socket, in, out);
        } finally {
            terminal(before);
            Runtime.getRuntime().removeShutdownHook(restore);
        }
    }

    @CanIgnoreReturnValue
    private static String terminal(String... settings) {
        String[] line = Stream.concat(Stream.of("stty", "-F", "/dev/tty"), Stream.of(settings))
                .toArray(String[]::new);
        return HostProgram.run("set up the terminal", "use a terminal, or a pipe", line);
    }

    private boolean copy(SocketChannel socket, InputStream in, OutputStream out) {
        Thread.ofPlatform().name("console-input").daemon().start(() -> sendKeys(in, socket));
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            while (socket.read(buffer.clear()) >= 0) {
                out.write(buffer.array(), 0, buffer.position());
                out.flush();
                output.release();
            }
            return false;
        } catch (IOException e) {
            return !socket.isOpen(); // The input's thread closes it when the person leaves.
        }
    }

    private void sendKeys(InputStream in, SocketChannel socket) {
        try (socket) {
            for (int key = in.read(); key != ESCAPE; key = in.read()) {
                if (key < 0) {
                    awaitQuiet();
                    return;
                }
                socket.write(ByteBuffer.wrap(new byte[] {(byte) key}));
            }
        } catch (IOException e) {
            // The guest has left, which the other direction reports.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitQuiet() throws InterruptedException {
        do {
            output.drainPermits();
        } while (output.tryAcquire(QUIET.toMillis(), TimeUnit.MILLISECONDS));
    }
}
