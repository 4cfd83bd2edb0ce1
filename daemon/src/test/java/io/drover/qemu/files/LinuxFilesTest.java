package io.drover.qemu.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.HostPath;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinuxFilesTest {
    private static final String MOUNTS = """
            /dev/vda / ext4 rw 0 0
            tmpfs /mnt/fast\\040one tmpfs rw 0 0
            fs:/vms /mnt/fast\\040one/nfs nfs4 rw 0 0
            /dev/vdb /srv/hidden xfs rw 0 0
            none /srv/hidden ramfs rw 0 0
            """;

    @ParameterizedTest
    @CsvSource({
        "/mnt/fast one/db, /mnt/fast one",
        "/srv/hidden/db, /srv/hidden",
        "/run/drover/db, /run",
        "/tmp/db, /tmp",
        "/mnt/fast one/nfs/db,",
        "/var/tmp/db,",
        "/running/db,"
    })
    void foldersInMemoryAndThoseThatABootEmptiesAreTemporary(String path, String folder) {
        assertThat(LinuxFiles.temporaryFolderOf(HostPath.of(path), MOUNTS))
                .isEqualTo(Optional.ofNullable(folder).map(HostPath::of));
    }
}
