package io.drover.model.settings;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster's integrations, each under its {@link Integration#title}. */
public record Integrations(Map<String, Integration> byTitle) {
    public static final Integrations NONE = new Integrations(Map.of());

    /** Each has a thread on every node. */
    private static final int TARGETS_MAX = 8;

    /** They share a record with the rules. This is enough for about 500 BMCs. */
    private static final int CHARACTERS_MAX = 250_000;

    public Integrations {
        byTitle = Collections.unmodifiableMap(new TreeMap<>(byTitle));
    }

    public static Integrations of(Stream<Integration> all) {
        return new Integrations(
                all.collect(Collectors.toMap(Integration::title, each -> each, (earlier, later) -> later)));
    }

    /** Returns them by type and name. */
    public Stream<Integration> stream() {
        return byTitle.values().stream();
    }

    public Optional<Integration> find(IntegrationType type, String name) {
        return Optional.ofNullable(byTitle.get(Integration.titleOf(type, name)));
    }

    public Integrations without(Integration removed) {
        return of(stream().filter(each -> !each.title().equals(removed.title())));
    }

    /**
     * Adds an integration, or replaces the one with its title.
     *
     * @throws IllegalArgumentException if it conflicts with another, or exceeds a limit
     */
    public Integrations with(Integration added) {
        without(added).stream().forEach(other -> requireCompatible(added, other));
        Integrations next = of(Stream.concat(stream(), Stream.of(added)));
        require(
                next.stream().filter(each -> each.type().isNotified()).count() <= TARGETS_MAX,
                "a cluster has at most " + TARGETS_MAX + " notification targets");
        require(
                next.stream()
                                .mapToInt(each -> each.binding().length()
                                        + each.encryptedSecrets().length())
                                .sum()
                        <= CHARACTERS_MAX,
                "all integrations together have at most " + CHARACTERS_MAX + " characters; use agent.yaml for more");
        return next;
    }

    private static void requireCompatible(Integration added, Integration other) {
        require(
                added.type() != IntegrationType.DOMAIN || other.type() != IntegrationType.DOMAIN,
                "a cluster has one domain; remove " + other.name() + " first");
        require(
                !added.type().isNotified()
                        || !other.type().isNotified()
                        || !added.name().equals(other.name()),
                "the name is taken by " + other.title());
        for (String key : List.of("serial", "uuid")) {
            String value = added.values().get(key);
            require(
                    value == null || !value.equalsIgnoreCase(other.values().get(key)),
                    other.title() + " has the same " + key + ", so it would not tell the servers apart");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
