package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the table of transitions in a sealed type's comment against what its methods do. */
final class TransitionTable {
    private TransitionTable() {}

    /**
     * Fails unless the table has a true row for each state.
     *
     * @param events the headings of the columns, with spaces between them
     * @param states one of each state, in the order of the rows
     * @param next returns the states that follow the events, in the order of the columns
     */
    static <S> void isTrue(Class<S> type, String events, List<S> states, Function<S, Stream<S>> next)
            throws IOException {
        String source = Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
        Stream<String> rows = states.stream()
                .map(state -> Stream.concat(Stream.of(state), next.apply(state))
                        .map(cell -> cell.getClass().getSimpleName())
                        .collect(Collectors.joining(" ", " * ", "")));

        assertThat(states).hasSameSizeAs(type.getPermittedSubclasses());
        assertThat(source.lines().map(line -> line.replaceAll(" +", " ")))
                .containsSequence(
                        Stream.concat(Stream.of(" * state " + events), rows).toList());
    }
}
