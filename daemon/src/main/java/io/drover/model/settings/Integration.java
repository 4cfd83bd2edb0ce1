package io.drover.model.settings;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An outside service that is set up once for all nodes.
 *
 * @param name the node of a BMC, the name of a notification target, or the DNS name of a domain
 * @param values its settings, without secrets
 * @param encryptedSecrets empty if it has none
 * @param host the host that a BMC was tested for; otherwise {@link TestedHost#NONE}
 */
@RecordBuilder
public record Integration(
        IntegrationType type,
        String name,
        Map<String, String> values,
        Set<String> secretNames,
        String encryptedSecrets,
        TestedHost host)
        implements IntegrationBuilder.With {
    public Integration {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        secretNames = Collections.unmodifiableSet(new TreeSet<>(secretNames));
    }

    /** Tells which of its values an integration of the same name replaces or drops. Secrets are only named. */
    public List<String> lostTo(Integration next) {
        Stream<String> lostValues = values.entrySet().stream()
                .filter(value -> !value.getValue().equals(next.values.get(value.getKey())))
                .map(value -> value.getKey().equals("ca") ? "its CA" : value.getKey() + "=" + value.getValue());
        Stream<String> lostSecrets = secretNames.stream()
                .filter(name -> !next.secretNames.contains(name))
                .map(name -> "its " + name);
        return Stream.concat(lostValues, lostSecrets)
                .map(lost -> title() + " exists already, and loses " + lost)
                .toList();
    }

    /** Returns its type and name, such as {@code bmc hv1}, which are unique in a cluster. */
    public String title() {
        return titleOf(type, name);
    }

    static String titleOf(IntegrationType type, String name) {
        return type.word() + " " + name;
    }

    /** Returns the text that its secrets are bound to, so that an edited record cannot send them elsewhere. */
    public String binding() {
        return Stream.concat(
                        Stream.of(title(), host.folder(), String.join(",", host.cards())),
                        values.entrySet().stream().flatMap(value -> Stream.of(value.getKey(), value.getValue())))
                .map(part -> part.length() + ":" + part)
                .collect(Collectors.joining());
    }
}
