package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

/** What all steps of {@link QemuIT} share. */
interface QemuSteps {
    int USAGE = 2;
    int REFUSED = 3;
    int TIMED_OUT = 5;

    QemuCluster cluster();

    default Lab lab() {
        return cluster().lab();
    }

    /** Returns a browser that opens the web UI of this node. */
    default Browser browser(LabNode node) {
        return Browser.of(lab(), "page.test.js")
                .with("NODE", node.name())
                .with("ADDRESS", "http://" + node.pageAddress());
    }

    /** Runs a command that must exit with 0, and returns its output. */
    @CanIgnoreReturnValue
    default String done(String... arguments) {
        return exits(0, arguments).out();
    }

    @CanIgnoreReturnValue
    default Command.Result exits(int code, String... arguments) {
        Command.Result result = lab().drover(arguments);
        assertThat(result.code()).as(result.all()).isEqualTo(code);
        return result;
    }

    /** Runs a command that must fail with one clear error, and returns that. */
    default String refusal(int code, String... arguments) {
        Command.Result result = exits(code, arguments);
        assertThat(result.out()).as(result.all()).isEmpty();
        return oneClearError(result);
    }

    default String oneClearError(Command.Result result) {
        assertThat(result.err()).doesNotContain("Exception", "\tat ");
        assertThat(result.err().lines().filter(line -> line.startsWith("drover: ") || line.startsWith("error")))
                .as(result.all())
                .hasSize(1);
        return result.err();
    }
}
