package io.drover.sim.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The option of the benchmarks that can measure another build in the same run. */
final class BaselineOption {
    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "Also measure another build: a built checkout, or an unpacked package.")
    private @Nullable Path folder;

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    /** Returns that build's drover command; empty without the option. */
    Optional<Path> program() {
        return Optional.ofNullable(folder)
                .map(build -> Stream.of("deploy/bin/drover", "bin/drover")
                        .map(build.toAbsolutePath()::resolve)
                        .filter(Files::isExecutable)
                        .findFirst()
                        .orElseThrow(() -> new CommandLine.ParameterException(
                                spec.commandLine(),
                                "--baseline: " + build
                                        + " (expected: a folder with deploy/bin/drover or bin/drover)")));
    }
}
