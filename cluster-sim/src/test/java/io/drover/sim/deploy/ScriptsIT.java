package io.drover.sim.deploy;

import io.drover.sim.lab.Needs;
import io.drover.sim.lab.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the checks of what is not Java: shell scripts, the web UI's JavaScript, PowerShell and the workflows. */
@Needs(Tool.POWERSHELL)
class ScriptsIT {

    @Test
    void shellScriptsHaveNoWarning() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-shell");
    }

    @Test
    void pythonIsLintedAndTyped() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-python");
    }

    @Test
    void javaScriptIsFormattedLintedAndTyped() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-javascript");
    }

    @Test
    void theWorkflowsAreValid() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-workflows");
    }

    @Test
    @Tag("long")
    void theLaunchersWork() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-launchers");
    }

    @Test
    void theScriptsOfTheLinuxPackagesWork() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-package-scripts");
    }

    @Test
    void powerShellParsesAndUsesDocumentedParameters() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-powershell --parse");
    }

    @Test
    @Tag("long")
    void theWindowsScriptsWorkAgainstAMock() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-powershell --quick");
    }

    @Test
    void theWindowsPackageIsComplete() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/check-windows-package");
    }
}
