package io.drover.hyperv.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Committing, reverting or reversing a failover destroys data, so only the class that guards such a call may know its method. */
@Tag("structure")
class DestructiveReplicaCallsTest {
    private static final Pattern METHOD =
            Pattern.compile("(Initiate|Commit|Revert)Failover|(Reverse|Remove)ReplicationRelationship");

    @Test
    void eachCallIsNamedOnlyWhereItIsGuarded() throws IOException {
        Set<String> named = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("target/classes/io/drover/hyperv"))) {
            for (Path file : files.filter(
                            each -> each.toString().endsWith(".class") && !each.endsWith("Assumption.class"))
                    .toList()) {
                METHOD.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(match -> named.add(match.group() + " in " + file.getFileName()));
            }
        }

        assertThat(named)
                .containsExactly(
                        "InitiateFailover in ReplicationService.class",
                        "RemoveReplicationRelationship in LocalScratchClearing.class",
                        "ReverseReplicationRelationship in HypervPlannedFailovers.class",
                        "RevertFailover in FailoverPreparations.class");
    }
}
