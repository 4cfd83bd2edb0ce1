package io.drover.runtime.hostsetup;

import com.google.common.io.ByteStreams;
import io.drover.api.InspectionResponses;
import io.drover.cli.command.InspectionRequest;
import io.drover.cli.command.InspectionRequest.Progress;
import io.drover.cli.output.Inspected;
import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.engine.coordinator.status.Inspection;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.calls.OptionalFeatures;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.model.inspection.Acceptances;
import io.drover.runtime.hostsetup.HostWalk.Address;
import io.drover.runtime.process.LogSetup;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** Connects an inspection to hosts, or to a recording of them. */
final class Inspections {
    /** A recording answers at once. */
    private static final Duration REPLAY_LIMIT = Duration.ofMinutes(5);

    /** Stands for the port of a host that may listen on either of Windows' two. */
    private static final int EITHER_PORT = 0;

    private Inspections() {}

    static Inspected ofHosts(InspectionRequest request, Acceptances acceptances, Progress progress, InstantSource clock)
            throws IOException {
        WinRmAccess access = new WinRmAccess(request.login(), request.limit());
        Map<Address, List<URI>> named = new LinkedHashMap<>();
        Map<Integer, List<URI>> byPort = new HashMap<>();
        for (String host : request.hosts()) {
            List<URI> uris = access.addresses(host);
            Address address = new Address(
                    uris.getFirst().getHost(),
                    uris.size() == 1 ? uris.getFirst().getPort() : EITHER_PORT);
            named.put(address, uris);
            byPort.putIfAbsent(address.port(), uris);
        }
        // The options are the same for every host.
        access.checkOptions(named.values().iterator().next());
        Function<Address, HypervisorConfig.Hyperv> reach = address -> access.reach(
                named.containsKey(address)
                        ? named.get(address)
                        : access.following(Objects.requireNonNull(byPort.get(address.port())), address.host()));
        List<Address> hosts = List.copyOf(named.keySet());
        if (request.record().isEmpty()) {
            Function<Address, CimSession> connect = address -> HypervConnection.open(reach.apply(address));
            return judged(new HostWalk(hosts, connect, request.limit(), progress), acceptances, clock.instant());
        }
        try (WireRecording recording =
                new WireRecording(request.record().get(), hosts.getFirst().host(), clock)) {
            Function<Address, CimSession> connect = address ->
                    HypervConnection.open(reach.apply(address), recording.of(address.host() + ":" + address.port()));
            return judged(new HostWalk(hosts, connect, request.limit(), progress), acceptances, clock.instant());
        }
    }

    /** Every recorded host counts as named. Its address is only a key, because the port is anonymised too. */
    static Inspected ofRecording(Path file, Acceptances acceptances) throws IOException {
        Map<String, List<WsmanExchange>> byAddress = new LinkedHashMap<>();
        Instant at = read(file, byAddress);
        List<Address> hosts = new ArrayList<>();
        List<List<WsmanExchange>> answers = List.copyOf(byAddress.values());
        byAddress.keySet().forEach(key -> hosts.add(new Address(key.replaceFirst(":[^:]*$", ""), hosts.size())));
        Function<Address, CimSession> connect =
                address -> WsmanSession.replaying(hosts.contains(address) ? answers.get(address.port()) : List.of());
        return judged(new HostWalk(hosts, connect, REPLAY_LIMIT, Progress.NONE), acceptances, at);
    }

    /** Returns when the recording began. */
    private static Instant read(Path file, Map<String, List<WsmanExchange>> byAddress) throws IOException {
        Optional<Instant> begun = Optional.empty();
        int count = 1;
        if (Files.size(file) > WireRecording.BYTES_MAX) {
            throw new IOException("it is larger than " + WireRecording.LIMIT);
        }
        // A pipe has no size.
        try (InputStream in = ByteStreams.limit(Files.newInputStream(file), WireRecording.BYTES_MAX);
                MappingIterator<JsonNode> records = new JsonMapper()
                        .readerFor(JsonNode.class)
                        .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .readValues(in)) {
            for (; records.hasNextValue(); count++) {
                JsonNode record = records.nextValue();
                Instant at = Instant.parse(record.required("at").asString(""));
                begun = begun.or(() -> Optional.of(at));
                byAddress
                        .computeIfAbsent(record.required("host").asString(""), _ -> new ArrayList<>())
                        .add(new WsmanExchange(
                                "",
                                record.requiredAt("/request/xml").asString(""),
                                record.required("status").asInt(0),
                                record.required("xml").asString(""),
                                Duration.ZERO));
            }
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException | IllegalArgumentException | DateTimeParseException e) {
            throw new IOException("record " + count + " is damaged, or was not written by drover inspect --record", e);
        }
        return begun.orElseThrow(() -> new IOException("it has no records"));
    }

    private static Inspected judged(HostWalk walk, Acceptances acceptances, Instant at) {
        LogSetup.silence(OptionalFeatures.class);
        List<Inspection> inspections = Inspection.apart(walk.readAll(), AgentConfig.DEFAULT_MEMORY_RESERVE, at);
        return new Inspected(Inspection.report(inspections, acceptances), InspectionResponses.clusters(inspections));
    }
}
