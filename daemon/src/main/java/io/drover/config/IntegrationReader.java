package io.drover.config;

import io.drover.config.YamlNode.Place;
import io.drover.model.settings.Integration;
import io.drover.model.settings.Mailbox;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads an integration by the rules of the same entry in agent.yaml. Where that would name the file of a secret, the
 * result has a path whose last part is the secret's name. Methods throw {@link IllegalArgumentException} with all
 * errors.
 *
 * @param caFile a file with the integration's value {@code ca}, if it has one
 */
public record IntegrationReader(Integration integration, Optional<Path> caFile) {
    private static final Path NO_FOLDER = Path.of("");
    private static final Set<String> LISTS = Set.of("to", "servers", "administrators", "operators", "viewers");

    /** Returns a BMC's address in the one form that all releases read, or else the text as it is. */
    public static String usualBmcAddress(String text) {
        try {
            return FencingReader.service(text).toString();
        } catch (IllegalArgumentException e) {
            // Reading the whole integration reports this beside its other errors.
            return text;
        }
    }

    public FencingConfig.Redfish bmc() {
        return read(Map.of(), section -> new FencingReader(NO_FOLDER).redfish(section, 1));
    }

    public NotificationConfig.Target target() {
        return read(
                        Map.of(
                                "name",
                                integration.name(),
                                "type",
                                integration.type().word()),
                        section -> new NotificationReader(NO_FOLDER).target(section, new HashSet<>()))
                .orElseThrow();
    }

    public PageConfig.Domain domain() {
        return read(Map.of("domain", integration.name()), new PageReader(NO_FOLDER)::domain);
    }

    private <T> T read(Map<String, String> implied, Function<Section, T> reader) {
        Map<String, String> values = new TreeMap<>(integration.values());
        values.keySet().retainAll(integration.type().keys());
        values.putAll(implied);
        values.remove("ca");
        String senderName = values.remove("fromName");
        if (senderName != null) {
            values.computeIfPresent("from", (key, address) -> new Mailbox(senderName, address).toString());
        }
        caFile.ifPresent(file -> values.put("caFile", file.toAbsolutePath().toString()));
        integration.type().secretKeys().stream()
                .filter(integration.secretNames()::contains)
                .forEach(name -> values.put(name + "File", name));
        ConfigProblems problems = new ConfigProblems(NO_FOLDER);
        T result = reader.apply(Section.root(mapping(values), problems));
        try {
            problems.throwIfAny();
            return result;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(
                    e.problems().stream().map(IntegrationReader::text).collect(Collectors.joining("; ")), e);
        }
    }

    /**
     * Words a problem. It drops "File" from keys, because an integration has the contents where agent.yaml names a
     * file.
     */
    private static String text(ConfigProblem problem) {
        return ((problem.key().isEmpty() ? "it " : problem.key() + ": ") + problem.what() + " (expected: "
                        + problem.expected() + ")")
                .replaceAll("\\b(password|ca)File", "$1");
    }

    /** A dot in a key begins a nested section. */
    private static YamlNode mapping(Map<String, String> values) {
        Map<String, YamlNode.Entry> entries = new TreeMap<>();
        Map<String, Map<String, String>> sections = new TreeMap<>();
        values.forEach((key, text) -> {
            String[] path = key.split("\\.", 2);
            if (path.length > 1) {
                sections.computeIfAbsent(path[0], name -> new TreeMap<>()).put(path[1], text);
            } else {
                entries.put(key, new YamlNode.Entry(Place.START, LISTS.contains(key) ? list(text) : scalar(text)));
            }
        });
        sections.forEach((key, inner) -> entries.put(key, new YamlNode.Entry(Place.START, mapping(inner))));
        return new YamlNode.Mapping(Place.START, entries);
    }

    private static YamlNode list(String text) {
        return new YamlNode.Sequence(
                Place.START,
                Stream.of(text.split("[,;]", -1))
                        .filter(item -> !item.isBlank())
                        .map(IntegrationReader::scalar)
                        .toList());
    }

    private static YamlNode scalar(String text) {
        return new YamlNode.Scalar(Place.START, text.strip());
    }
}
