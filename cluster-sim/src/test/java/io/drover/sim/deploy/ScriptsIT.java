package io.drover.sim.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.lab.Needs;
import io.drover.sim.lab.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the checks of what is not Java: shell scripts, the web UI's JavaScript, PowerShell and the workflows. */
@Needs(Tool.POWERSHELL)
class ScriptsIT {
    @TempDir
    private Path folder;

    @Test
    void shellScriptsHaveNoWarning() throws Exception {
        passes("check-shell");
    }

    @Test
    void javaScriptIsFormattedLintedAndTyped() throws Exception {
        passes("check-javascript");
    }

    @Test
    void theWorkflowsAreValid() throws Exception {
        passes("check-workflows");
    }

    @Test
    void theLaunchersWork() throws Exception {
        passes("check-launchers");
    }

    @Test
    void theScriptsOfTheLinuxPackagesWork() throws Exception {
        passes("check-package-scripts");
    }

    @Test
    void theWindowsScriptsWorkAgainstAMock() throws Exception {
        passes("check-powershell");
    }

    @Test
    void theWindowsPackageIsComplete() throws Exception {
        passes("check-windows-package");
    }

    private void passes(String script) throws IOException, InterruptedException {
        // A file, because a pipe would stay open as long as any process that the script has left.
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder("deploy/" + script)
                .directory(new File(".."))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            process.getOutputStream().close();
            int code = process.waitFor();
            assertThat(code)
                    .as("deploy/%s, which said:%n%s", script, Files.readString(log))
                    .isZero();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
