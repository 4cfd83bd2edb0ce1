package io.drover.client;

import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import io.drover.tls.Pem;
import io.drover.tls.TlsKeys;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The agents that a command may ask, and where that list comes from. The first of these that exists is taken:
 *
 * <ol>
 *   <li>the option {@code --agents};
 *   <li>the environment variable {@value #AGENTS_VARIABLE};
 *   <li>the file named by the environment variable {@value #FILE_VARIABLE};
 *   <li>{@code .drover/client.yaml} in the home folder, written by hand;
 *   <li>{@code .drover/local.yaml} in the home folder, written by {@code drover local up};
 *   <li>an agent on this host, at the port of a local cluster or at that of an installed agent.
 * </ol>
 *
 * @param agents in the order in which they are tried; never empty
 * @param origin where the list comes from, in words
 * @param credentials how connections are secured
 */
public record AgentList(List<AgentAddress> agents, String origin, ChannelCredentials credentials) {
    /** Environment variable with the path of a credentials file. */
    public static final String CREDENTIALS_VARIABLE = "DROVER_CREDENTIALS";

    /** Environment variable with an agent list in the {@code --agents} format. */
    public static final String AGENTS_VARIABLE = "DROVER_AGENTS";

    /** Environment variable with the path of a client configuration file. */
    public static final String FILE_VARIABLE = "DROVER_CLIENT_CONFIG";

    /** Name of the hand-written file. */
    public static final String OWN_FILE = "client.yaml";

    /** Name of the file that {@code drover local up} writes. */
    public static final String LOCAL_FILE = "local.yaml";

    public AgentList {
        agents = List.copyOf(agents);
    }

    /** Creates a list of agents that are reached without TLS. */
    public AgentList(List<AgentAddress> agents, String origin) {
        this(agents, origin, InsecureChannelCredentials.create());
    }

    /** Creates a list of one agent at host:port. */
    public static AgentList single(String address, String origin, ChannelCredentials credentials) {
        return new AgentList(List.of(AgentAddress.parse(address, origin)), origin, credentials);
    }

    /**
     * Finds the agent list. Credentials come from {@value #CREDENTIALS_VARIABLE}, or else from the client file.
     *
     * @param option the value of {@code --agents}, if given
     * @throws CommandException if the list is invalid
     */
    public static AgentList find(Optional<String> option, Surroundings surroundings) {
        AgentList found = addresses(option, surroundings);
        return found.with(credentialsFile(surroundings), surroundings);
    }

    /** Returns the file from which {@link #find} takes the credentials. */
    public static Optional<Path> credentialsFile(Surroundings surroundings) {
        return surroundings
                .variable(CREDENTIALS_VARIABLE)
                .map(Path::of)
                .or(() -> clientFile(surroundings).flatMap(AgentList::credentialsIn));
    }

    /** Reads the agents and credentials of one client file. */
    public static AgentList ofFile(Path clientFile, Surroundings surroundings) {
        return read(clientFile).with(credentialsIn(clientFile), surroundings);
    }

    private AgentList with(Optional<Path> credentialsFile, Surroundings surroundings) {
        return credentialsFile
                .map(file -> new AgentList(agents, origin, load(file, surroundings)))
                .orElse(this);
    }

    /** A file that does not mention credentials is not parsed, so {@code --agents} works despite errors in it. */
    private static Optional<Path> credentialsIn(Path clientFile) {
        try {
            if (!Pem.read(clientFile).toLowerCase(Locale.ROOT).contains("credentials")) {
                return Optional.empty();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return ClientFile.read(clientFile).credentials().map(clientFile::resolveSibling);
    }

    private static ChannelCredentials load(Path file, Surroundings surroundings) {
        try {
            return TlsKeys.ofClient(file, surroundings.clock()).channelCredentials();
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "your credentials cannot be used",
                    String.valueOf(e.getMessage()),
                    "have an administrator run: drover certs issue NAME --role ROLE");
        }
    }

    private static Optional<Path> clientFile(Surroundings surroundings) {
        return surroundings
                .variable(FILE_VARIABLE)
                .map(Path::of)
                .or(() -> Stream.of(OWN_FILE, LOCAL_FILE)
                        .map(surroundings.folder()::resolve)
                        .filter(Files::exists)
                        .findFirst());
    }

    private static AgentList addresses(Optional<String> option, Surroundings surroundings) {
        if (option.isPresent()) {
            return listed(option.get(), "--agents");
        }
        Optional<String> variable = surroundings.variable(AGENTS_VARIABLE);
        if (variable.isPresent()) {
            return listed(variable.get(), AGENTS_VARIABLE);
        }
        Optional<Path> file = clientFile(surroundings);
        if (file.isPresent()) {
            return read(file.get());
        }
        return new AgentList(
                List.of(
                        new AgentAddress("127.0.0.1", AgentAddress.DEFAULT_PORT),
                        new AgentAddress("127.0.0.1", AgentAddress.INSTALLED_PORT)),
                "the default, an agent on this host");
    }

    private static AgentList listed(String text, String origin) {
        return of(List.of(text.split(",", -1)), origin);
    }

    private static AgentList read(Path file) {
        return of(ClientFile.read(file).agents(), file.toString());
    }

    private static AgentList of(List<String> texts, String origin) {
        List<AgentAddress> agents = new ArrayList<>();
        for (String text : texts) {
            agents.add(AgentAddress.parse(text, origin));
        }
        if (agents.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "no agents are listed in " + origin,
                    "",
                    "add agents: [HOST:PORT, ...], or give --agents HOST:PORT,...");
        }
        return new AgentList(agents, origin);
    }
}
