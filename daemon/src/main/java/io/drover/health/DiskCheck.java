package io.drover.health;

import io.drover.config.ProbeConfig;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Checks that a file can be written to a folder and read back, and checks the volume's free space. */
final class DiskCheck implements Check {
    // One block on a typical file system: enough to force an allocation and a write.
    private static final int BYTES = 4096;

    private final ProbeConfig.Check.Disk limits;
    private final Path file;

    /**
     * Creates the check.
     *
     * @param probe the probe's name
     * @param node the probe's node, because agents on several nodes may share a folder and a process ID
     */
    DiskCheck(String probe, NodeId node, ProbeConfig.Check.Disk limits) {
        this.limits = limits;
        this.file = limits.path()
                .resolve(".drover-probe-" + node + "-" + probe + "-"
                        + ProcessHandle.current().pid());
    }

    @Override
    public Observation run() throws InterruptedException {
        try {
            writeAndReadBack();
            // Unlike a FileStore, this needs no entry in the mount table, which a chroot lacks.
            File volume = limits.path().toFile();
            return FreeShare.judge(
                    limits.path().toString(),
                    volume.getUsableSpace(),
                    volume.getTotalSpace(),
                    limits.warningBelow(),
                    limits.criticalBelow());
        } catch (ClosedByInterruptException e) {
            throw (InterruptedException) new InterruptedException("writing " + file).initCause(e);
        } catch (NoSuchFileException e) {
            return new Observation(HealthLevel.CRITICAL, limits.path() + ": there is no such folder");
        } catch (IOException e) {
            return new Observation(HealthLevel.CRITICAL, limits.path() + " cannot be written: " + Evidence.of(e));
        }
    }

    private void writeAndReadBack() throws IOException {
        byte[] written = new byte[BYTES];
        new SplittableRandom().nextBytes(written);
        // An agent that was killed during a check may have left the file behind.
        Files.deleteIfExists(file);
        // Require a new file, so that another user's link in a shared folder is never followed.
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.READ)) {
            ByteBuffer source = ByteBuffer.wrap(written);
            while (source.hasRemaining()) {
                channel.write(source);
            }
            channel.force(true);
            ByteBuffer target = ByteBuffer.allocate(BYTES);
            int read = 0;
            while (target.hasRemaining() && read >= 0) {
                read = channel.read(target, target.position());
            }
            if (!Arrays.equals(written, target.array())) {
                throw new IOException("what was read back is not what was written");
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
