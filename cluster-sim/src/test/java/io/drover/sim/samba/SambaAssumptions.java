package io.drover.sim.samba;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.sim.os.Shell;

/** The precondition of all tests on Samba. */
public final class SambaAssumptions {
    private SambaAssumptions() {}

    /** Skips the test unless it runs as root, and fails it if something else is missing. */
    public static void assumeSamba() {
        assumeTrue(Shell.output("id", "-u").strip().equals("0"), "Samba's namespaces need root");
        assertThat(SambaServer.hindrance()).as("what prevents Samba").isEmpty();
    }
}
