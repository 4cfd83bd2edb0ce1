package io.drover.cli.status;

import io.drover.config.FencingConfig;
import io.drover.model.text.KnownSecrets;
import io.drover.platform.files.SecretText;
import io.drover.platform.files.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Keeps secrets out of a support bundle. It learns them from the agent's configuration, since a probe or a fence agent
 * may repeat what it was given, and logs and events then hold that. Used by one thread.
 */
final class BundleSecrets {
    private static final String LEFT_OUT = "(left out)";

    /** A flag, a word or a number would match all over a log, so it is a secret only where its name says so. */
    private static final Pattern ORDINARY = Pattern.compile("-*[a-z_-]*|[0-9.]{1,5}|.{1,3}");

    /** What is a secret wherever it stands: a user's part of a URL, a link's secret, and a private key. */
    private static final Pattern ALWAYS = Pattern.compile(
            "(?<=://)[^/\\s]+(?=@)|(?<=/login#)[\\w-]+" + "|(?<=PRIVATE KEY-----)[\\w\\s+/=:,-]+?(?=-----END)");

    private final Set<String> learned = new HashSet<>();
    private KnownSecrets known = new KnownSecrets(List.of());

    /**
     * Takes everything out of a configuration that {@link BundleFields} does not allow, and learns it.
     *
     * @param file where the configuration is, which its paths are relative to
     */
    void takeFrom(JsonNode tree, Path file) {
        takeFrom(tree, BundleFields.AGENT, file);
        known = new KnownSecrets(learned);
    }

    private void takeFrom(JsonNode tree, String path, Path file) {
        if (tree.isArray()) {
            tree.forEach(item -> takeFrom(item, path, file));
        }
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            entry.setValue(shownOf(entry.getValue(), BundleFields.pathOf(path, entry.getKey()), file));
        }
    }

    private JsonNode shownOf(JsonNode value, String path, Path file) {
        return switch (BundleFields.kindOf(path).orElse(BundleFields.Kind.SECRET)) {
            case SHOWN -> value;
            case SECTION -> {
                takeFrom(value, path, file);
                yield value;
            }
            case ADDRESS -> withTexts(value, address -> address.replaceFirst("[^/]*@", LEFT_OUT + "@"));
            case FILE -> withoutMisplacedSecret(value, file);
            case COMMAND -> withoutCommand(value, file);
            case OPTIONS -> withoutSecretOptions(value);
            case SECRET -> withoutSecret(value, file);
        };
    }

    private JsonNode withoutSecret(JsonNode value, Path file) {
        remember(value.asString(""));
        learnWords(value.asString(""), file);
        value.forEach(part -> withoutSecret(part, file));
        return StringNode.valueOf(LEFT_OUT);
    }

    /** A bundle leaves the site, so it hides more of the arguments than the status does. */
    private JsonNode withoutCommand(JsonNode value, Path file) {
        List<String> command = new ArrayList<>();
        value.forEach(word -> command.add(word.asString("")));
        KnownSecrets.inCommand(command).forEach(this::remember);
        command.stream()
                .skip(1)
                .filter(argument -> existing(argument, file).isEmpty())
                .forEach(argument -> learnWords(argument, file));
        return StringNode.valueOf(LEFT_OUT);
    }

    private JsonNode withoutSecretOptions(JsonNode options) {
        for (Map.Entry<String, JsonNode> option : options.properties()) {
            if (FencingConfig.FenceAgent.isSecret(
                    option.getKey(), option.getValue().asString(""))) {
                remember(option.getValue().asString(""));
                option.setValue(StringNode.valueOf(LEFT_OUT));
            }
        }
        return options;
    }

    /** Learns the parts of a URL or of a line for a shell, which a program may repeat one by one. */
    private void learnWords(String text, Path file) {
        for (String word : text.split("[\\s=&?'\"]+", -1)) {
            if (word.contains("://")) {
                Stream.of(word.split("/", -1))
                        .skip(3)
                        .filter(part -> !ORDINARY.matcher(part).matches())
                        .forEach(this::remember);
                remember(word.replaceFirst(".*?://[^/]*/?", ""));
            } else if (!ORDINARY.matcher(word).matches() && existing(word, file).isEmpty()) {
                remember(word);
            }
        }
    }

    /** What names no file may be the secret itself. */
    private JsonNode withoutMisplacedSecret(JsonNode name, Path file) {
        Optional<Path> found = existing(name.asString(""), file);
        if (found.isEmpty()) {
            return withoutSecret(name, file);
        }
        if (Files.isRegularFile(found.get())) {
            try (InputStream in = Files.newInputStream(found.get())) {
                byte[] bytes = in.readNBytes(SecretText.BYTES_MAX);
                // A file in an ANSI code page cannot be decoded, but a program may still repeat it.
                remember(new String(bytes, StandardCharsets.ISO_8859_1));
                remember(TextFiles.decode(bytes));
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
        learned.add(secret);
        // A log is read byte by byte, since its encoding is unknown. Windows programs may write UTF-16.
        Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)
                .forEach(encoding ->
                        learned.add(new String(secret.strip().getBytes(encoding), StandardCharsets.ISO_8859_1)));
    }

    /** Returns a text without secrets. */
    String hiddenIn(String text) {
        return known.replaceIn(ALWAYS.matcher(text).replaceAll(LEFT_OUT), LEFT_OUT);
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
        return tree.isString() ? StringNode.valueOf(change.apply(tree.asString(""))) : tree;
    }
}
