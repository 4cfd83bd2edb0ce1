package io.drover.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.drover.model.text.Words;
import io.drover.platform.files.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps secrets out of a support bundle. It learns them from the agent's configuration, since a probe or a fence agent
 * may repeat what it was given, and logs and events then hold that. Used by one thread.
 */
final class BundleSecrets {
    private static final String LEFT_OUT = "(left out)";
    private static final int FILE_BYTES_MAX = 4096;

    /** Keys whose values people write secrets into, although files are meant for that. */
    private static final List<String> PRIVATE = List.of("url", "command", "options");

    private static final List<String> SECRET_FILES = List.of("passwordFile", "tokenFile", "urlFile");

    /** Keys with WinRM addresses, which need no scheme and may have a user before the host. */
    private static final List<String> ADDRESSES = List.of("address", "fileServers");

    /** The options of a fence agent that say which device is meant. */
    private static final List<String> DEVICE_OPTIONS = List.of("ip", "ipaddr", "plug", "port");

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)[a-z_-]*(pass|pwd|secret|token|key|community|cred)[a-z_-]*");

    /** A flag, a word or a number would match all over a log, so it is a secret only where its name says so. */
    private static final Pattern ORDINARY = Pattern.compile("-*[a-z_-]*|[0-9.]{1,5}|.{1,3}");

    /** What is a secret wherever it stands: a user's part of a URL, a link's secret, and a private key. */
    private static final Pattern ALWAYS = Pattern.compile(
            "(?<=://)[^/\\s]+(?=@)|(?<=/login#)[\\w-]+" + "|(?<=PRIVATE KEY-----)[\\w\\s+/=:,-]+?(?=-----END)");

    /** The longest first, because one may be a part of another. */
    private final Set<String> known =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /**
     * Takes the secrets out of a configuration, and learns them. Keys are compared as its reader compares them.
     *
     * @param file where the configuration is, which its paths are relative to
     */
    void takeFrom(JsonNode tree, Path file) {
        if (tree instanceof ObjectNode section) {
            for (Map.Entry<String, JsonNode> entry : section.properties()) {
                JsonNode value = entry.getValue();
                if (isOneOf(entry.getKey(), PRIVATE)) {
                    learn(value, entry.getKey(), file);
                    entry.setValue(TextNode.valueOf(LEFT_OUT));
                } else if (isOneOf(entry.getKey(), SECRET_FILES)) {
                    entry.setValue(withoutMisplacedSecret(value, file));
                } else if (isOneOf(entry.getKey(), ADDRESSES)) {
                    entry.setValue(withTexts(value, address -> address.replaceFirst("[^/]*@", LEFT_OUT + "@")));
                }
            }
        }
        tree.forEach(part -> takeFrom(part, file));
    }

    private static boolean isOneOf(String key, List<String> keys) {
        return Words.find(key, keys).isPresent();
    }

    private void learn(JsonNode value, String name, Path file) {
        if (value.isObject()) {
            value.properties().stream()
                    .filter(option -> !DEVICE_OPTIONS.contains(option.getKey()))
                    .forEach(option -> learnWords(option.getValue().asText(), option.getKey(), file));
        } else if (value.isArray()) {
            // The first is the program.
            for (int i = 1; i < value.size(); i++) {
                learnWords(value.get(i).asText(), value.get(i - 1).asText(), file);
            }
        } else {
            learnWords(value.asText(), name, file);
        }
    }

    /** An argument may be a whole line for a shell, in which each word is named by the one before it. */
    private void learnWords(String text, String name, Path file) {
        if (SECRET_NAME.matcher(name).matches() && !text.startsWith("-")) {
            remember(text);
        }
        String before = "";
        for (String word : Pattern.compile("[\\s=&?'\"]+").split(text, -1)) {
            if (word.contains("://")) {
                Stream.of(word.split("/", -1))
                        .skip(3)
                        .filter(part -> !ORDINARY.matcher(part).matches())
                        .forEach(this::remember);
                remember(word.replaceFirst(".*?://[^/]*/?", ""));
            } else if ((SECRET_NAME.matcher(before).matches() && !word.startsWith("-"))
                    || (!ORDINARY.matcher(word).matches()
                            && existing(word, file).isEmpty())) {
                remember(word);
            }
            before = word;
        }
    }

    /** What names no file may be the secret itself. */
    private JsonNode withoutMisplacedSecret(JsonNode name, Path file) {
        Optional<Path> found = existing(name.asText(), file);
        if (found.isEmpty()) {
            remember(name.asText());
            learnWords(name.asText(), "", file);
            return TextNode.valueOf(LEFT_OUT);
        }
        if (Files.isRegularFile(found.get())) {
            try (InputStream in = Files.newInputStream(found.get())) {
                remember(YamlText.decode(in.readNBytes(FILE_BYTES_MAX)));
            } catch (IOException e) {
                // Only the agent's account may be able to read it, and the agent does not log it.
            }
        }
        return name;
    }

    private static Optional<Path> existing(String path, Path file) {
        try {
            return Optional.of(file.toAbsolutePath().resolveSibling(path)).filter(Files::exists);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private void remember(String secret) {
        if (!secret.isBlank()) {
            known.add(secret.strip());
            // A log is read byte by byte, since its encoding is unknown.
            known.add(new String(secret.strip().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        }
    }

    /** Returns a text without secrets. */
    String hiddenIn(String text) {
        String hidden = ALWAYS.matcher(text).replaceAll(LEFT_OUT);
        for (String secret : known) {
            if (hidden.contains(secret)) {
                hidden = hidden.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})", LEFT_OUT);
            }
        }
        return hidden;
    }

    /** Returns a tree without secrets in its values. */
    JsonNode hiddenIn(JsonNode tree) {
        return withTexts(tree, this::hiddenIn);
    }

    private static JsonNode withTexts(JsonNode tree, UnaryOperator<String> change) {
        if (tree instanceof ObjectNode section) {
            section.properties().forEach(entry -> entry.setValue(withTexts(entry.getValue(), change)));
        } else if (tree instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, withTexts(list.get(i), change));
            }
        }
        return tree.isTextual() ? TextNode.valueOf(change.apply(tree.asText())) : tree;
    }
}
