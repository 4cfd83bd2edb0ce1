package io.drover.qemu.files;

import io.drover.model.vm.DiskSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The start of a qcow2 file. It is read here, because qemu-img would take a process for each disk of the cluster.
 *
 * @param size bytes that the guest sees
 * @param snapshots how many internal snapshots it has
 * @param backingFile as it is written, which may be relative to the file's folder
 */
record Qcow2Header(long size, int snapshots, Optional<String> backingFile) {
    private static final int MAGIC = 0x514649fb;
    private static final int BACKING_OFFSET_AT = 8;
    private static final int BACKING_BYTES_AT = 16;
    private static final int SIZE_AT = 24;
    private static final int SNAPSHOTS_AT = 60;
    private static final int BYTES = 64;
    private static final int BACKING_BYTES_MAX = 1023;

    /** Returns empty for a disk of another format, whose first bytes are the guest's to choose. */
    static Optional<Qcow2Header> of(DiskSpec disk) throws IOException {
        return disk.format().equals("qcow2") ? read(Path.of(disk.path())) : Optional.empty();
    }

    /** Returns empty if the file is none of qcow2. */
    static Optional<Qcow2Header> read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer start = ByteBuffer.allocate(BYTES);
            if (channel.read(start, 0) < BYTES || start.getInt(0) != MAGIC) {
                return Optional.empty();
            }
            return Optional.of(
                    new Qcow2Header(start.getLong(SIZE_AT), start.getInt(SNAPSHOTS_AT), backingFile(channel, start)));
        }
    }

    private static Optional<String> backingFile(FileChannel channel, ByteBuffer start) throws IOException {
        long offset = start.getLong(BACKING_OFFSET_AT);
        int bytes = start.getInt(BACKING_BYTES_AT);
        if (offset == 0 || bytes == 0) {
            return Optional.empty();
        }
        byte[] name = new byte[Math.max(0, Math.min(bytes, BACKING_BYTES_MAX))];
        if (offset < 0 || channel.read(ByteBuffer.wrap(name), offset) != bytes) {
            throw new IOException("the name of its backing file is damaged");
        }
        return Optional.of(new String(name, StandardCharsets.UTF_8));
    }
}
