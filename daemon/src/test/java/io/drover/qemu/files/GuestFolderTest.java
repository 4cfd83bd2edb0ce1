package io.drover.qemu.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestFolderTest {
    @Test
    void aForgottenGuestLeavesNoNoteBehind(@TempDir Path root) throws IOException {
        Files.createDirectory(root.resolve("vm1"));
        GuestFolder folder = GuestFolder.ofAgent(root, new VmId("vm1"));
        folder.noteShutdown(true);

        folder.forget();

        assertThat(root).isEmptyDirectory();
    }
}
