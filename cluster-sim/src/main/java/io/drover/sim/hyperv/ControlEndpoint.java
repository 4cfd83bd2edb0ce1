package io.drover.sim.hyperv;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.NextFailures;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.storage.Tick;
import io.drover.sim.hyperv.wire.CallQueue;
import io.drover.sim.hyperv.wire.Listeners;
import io.drover.sim.samba.SambaServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A loopback endpoint that injects faults into running hosts: {@code POST /misbehave?name=NAME[&host=HOST][&on=false]},
 * {@code POST /fail-next?host=HOST&work=WORK[&message=NUMBER][&hresult=0xHEX][&text=LINES]}, {@code POST
 * /delay?ms=N[&host=HOST]} and likewise {@code /pause-time} and {@code /stop-time}, {@code POST
 * /queue?calls=N&ms=N[&host=HOST]}, {@code POST /restart?host=HOST}, {@code /power-off} and {@code /power-on}. {@code GET
 * /truth} reports what the guests did and lost, {@code /calls} how many requests each host had, {@code /effort} what
 * they made it do, {@code /states} since when each VM is in its state, {@code /touches} who changed them, {@code
 * /roles} where a Windows cluster has its roles, and {@code /cluster/state} how it is. {@link EstateControls} has the other requests, except those for the
 * share: {@code POST /share/hang[?host=HOST][&on=false]}, and on Samba {@code POST /share/rate?bytes=N[&host=HOST]},
 * {@code POST /share/free?bytes=N} and {@code GET /share}, which counts bytes.
 */
final class ControlEndpoint implements AutoCloseable {
    private final EmulatedHosts hosts;
    private final HttpServer server;
    private final Map<String, Consumer<ControlQuery>> estate;
    private final Map<String, Supplier<String>> reports = new TreeMap<>(Map.ofEntries(
            Map.entry("/truth", this::truth),
            Map.entry("/touches", this::touches),
            Map.entry("/roles", this::roles),
            Map.entry("/cluster/state", this::clusterState),
            Map.entry("/calls", this::calls),
            Map.entry("/cluster/provider-time", this::providerTime),
            Map.entry("/counters", this::counters),
            Map.entry("/effort", this::effort),
            Map.entry("/states", this::states),
            Map.entry("/share", this::shareTraffic),
            Map.entry("/vms", this::vms),
            Map.entry("/boots", this::boots)));

    /**
     * Opens the port.
     *
     * @param port 0 for any
     */
    ControlEndpoint(EmulatedHosts hosts, int port) throws IOException {
        this.hosts = hosts;
        estate = new EstateControls(hosts).requests();
        server = Listeners.plain(port);
        server.createContext("/", this::handle);
        server.start();
    }

    URI address() {
        return URI.create("http://localhost:" + server.getAddress().getPort() + "/");
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** Enables a misbehaviour, given as {@code NAME} for all hosts or as {@code NAME@HOST}. */
    void switchOn(String text) {
        String[] parts = text.split("@", 2);
        misbehave(parts[0], parts.length > 1 ? parts[1] : "", true);
    }

    private void misbehave(String name, String host, boolean isOn) {
        Misbehaviour which = Misbehaviour.of(name)
                .orElseThrow(() -> new IllegalArgumentException("no misbehaviour '" + name + "' (expected: "
                        + Arrays.stream(Misbehaviour.values())
                                .map(Misbehaviour::commandName)
                                .collect(Collectors.joining(", "))
                        + ")"));
        named(host).forEach(each -> hosts.misbehave(each, which, isOn));
    }

    private List<String> named(String host) {
        return host.isEmpty() ? hosts.hostNames() : List.of(host);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean isReport = reports.containsKey(exchange.getRequestURI().getPath());
            if (exchange.getRequestMethod().equals(isReport ? "GET" : "POST")) {
                answer(exchange);
            } else {
                send(exchange, 405, "expected: " + (isReport ? "GET" : "POST") + "\n");
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String text;
        try {
            Supplier<String> report = reports.get(exchange.getRequestURI().getPath());
            text = report == null ? done(exchange.getRequestURI()) : report.get();
        } catch (IllegalArgumentException | IllegalStateException e) {
            send(exchange, 400, e.getMessage() + "\n");
            return;
        }
        send(exchange, 200, text);
    }

    private String done(URI uri) throws IOException {
        ControlQuery query = new ControlQuery(uri);
        String host = query.find("host").orElse("");
        switch (uri.getPath()) {
            case "/misbehave" ->
                misbehave(query.find("name").orElse(""), host, query.flag("on").orElse(true));
            case "/class" ->
                named(host)
                        .forEach(each ->
                                ClassControls.apply(query, hosts.host(each).misbehaviours()));
            case "/fail-next" -> failNext(query, host);
            case "/delay" -> named(host).forEach(each -> hosts.delay(each, query.millis()));
            case "/queue" ->
                named(host)
                        .forEach(each -> hosts.queue(
                                each, new CallQueue(Integer.parseInt(query.text("calls")), query.millis())));
            case "/pause-time" -> named(host).forEach(each -> hosts.host(each).setPauseTime(query.millis()));
            case "/stop-time" -> named(host).forEach(each -> hosts.host(each).setStopTime(query.millis()));
            case "/share/hang" ->
                named(host)
                        .forEach(each -> hosts.hangShare(each, query.flag("on").orElse(true)));
            case "/share/rate" ->
                named(host).forEach(each -> samba().host(each).setRate(Long.parseLong(query.text("bytes"))));
            case "/share/free" -> samba().setFreeSpace(Long.parseLong(query.text("bytes")));
            case "/restart" -> hosts.restartService(host);
            case "/power-off" -> hosts.powerOff(host);
            case "/power-on" -> hosts.powerOn(host);
            default -> changeEstate(uri.getPath(), query);
        }
        return "done\n";
    }

    private void changeEstate(String path, ControlQuery query) {
        Consumer<ControlQuery> request = estate.get(path);
        if (request == null) {
            throw new IllegalArgumentException(path
                    + " (expected: /misbehave, /class, /fail-next, /delay, /queue, /pause-time, /stop-time, /restart,"
                    + " /power-off, /power-on, /share/hang, /share/rate, /share/free, "
                    + String.join(", ", estate.keySet()) + ", " + String.join(", ", reports.keySet()) + ")");
        }
        synchronized (hosts.site().lock()) {
            request.accept(query);
        }
    }

    private SambaServer samba() {
        return hosts.samba().orElseThrow(() -> new IllegalArgumentException("the hosts were started without --samba"));
    }

    private String shareTraffic() {
        return samba().hosts().stream()
                .map(each -> each.name() + " read " + each.bytesRead() + " written " + each.bytesWritten() + "\n")
                .collect(Collectors.joining());
    }

    private String touches() {
        StringBuilder text = new StringBuilder();
        hosts.site()
                .touches()
                .all()
                .forEach((touch, count) ->
                        text.append(touch.vm() + " " + touch.hand() + " " + touch.act() + " " + count + "\n"));
        return text.toString();
    }

    private String calls() {
        return hosts.hostNames().stream()
                .map(each -> each + " " + hosts.calls(each) + "\n")
                .collect(Collectors.joining());
    }

    private String providerTime() {
        return hosts.hostNames().stream()
                .map(each -> each + " " + hosts.provider(each).busy().toMillis() + "\n")
                .collect(Collectors.joining());
    }

    private String boots() {
        return hosts.hostNames().stream()
                .map(each -> each + " " + hosts.host(each).boots() + "\n")
                .collect(Collectors.joining());
    }

    private String effort() {
        StringBuilder text = new StringBuilder();
        for (String host : hosts.hostNames()) {
            EmulatedHost.Effort effort = hosts.host(host).effort();
            text.append(host + " changes " + effort.changes() + " job-ms "
                    + effort.jobs().toMillis() + "\n");
        }
        return text.toString();
    }

    private String states() {
        StringBuilder text = new StringBuilder();
        synchronized (hosts.site().lock()) {
            for (String host : hosts.hostNames()) {
                hosts.host(host).vms().stream()
                        .filter(vm -> !vm.isPlanned())
                        .forEach(vm ->
                                text.append(host + " " + vm.state() + " " + vm.stateSince() + " " + vm.name() + "\n"));
            }
        }
        return text.toString();
    }

    private String roles() {
        StringBuilder text =
                new StringBuilder("half-hours " + hosts.site().cluster().halfHours() + "\n");
        hosts.site().cluster().owners().forEach((role, owner) -> text.append(role + " " + owner + "\n"));
        return text.toString();
    }

    private String clusterState() {
        return String.join("\n", hosts.site().cluster().describe()) + "\n";
    }

    private void failNext(ControlQuery query, String host) {
        NextFailures.Work work = ControlQuery.choice("work", query.find("work").orElse(""), NextFailures.Work.values());
        hosts.host(host)
                .nextFailures()
                .fail(
                        work,
                        query.find("message").orElse(""),
                        query.number("hresult").orElse(0L),
                        query.find("text").orElse(""));
    }

    /** Returns each host's VMs as JSON. */
    private String vms() {
        Map<String, Object> all = new TreeMap<>();
        hosts.hostNames().forEach(name -> all.put(name, new WindowsSetup(hosts.host(name)).vms()));
        return new ObjectMapper().valueToTree(all) + "\n";
    }

    /** Returns the last tick on the disk of each copy, by the VM's name, as JSON. */
    private String counters() {
        ObjectNode all = new ObjectMapper().createObjectNode();
        synchronized (hosts.site().lock()) {
            for (EmulatedHost host : hosts.site().hosts()) {
                host.vms().stream().filter(vm -> !vm.isPlanned()).forEach(vm -> {
                    ObjectNode copy = all.withArrayProperty(vm.name())
                            .addObject()
                            .put("host", host.hostName())
                            .put("state", vm.state().name())
                            .put("replication", new EmulatedReplication(host, vm).modeAndState())
                            .put("lacking", hosts.site().ledger().lacking(host, vm));
                    host.ticksOf(vm).stream()
                            .max(Comparator.comparing(Tick::at))
                            .ifPresent(last -> copy.put("boot", last.boot())
                                    .put("counter", last.counter())
                                    .put("at", last.at().toString()));
                });
            }
        }
        return all + "\n";
    }

    private String truth() {
        var truth = hosts.truth();
        StringBuilder text = new StringBuilder();
        truth.vms()
                .forEach(vm -> text.append(vm)
                        .append(" restarts ")
                        .append(truth.restarts(vm))
                        .append(" hosts ")
                        .append(String.join(">", truth.hosts(vm)))
                        .append('\n'));
        truth.doubles().forEach(each -> text.append("DOUBLE ").append(each).append('\n'));
        hosts.site().ledger().risks().forEach(each -> text.append("RISK " + each + "\n"));
        hosts.losses().forEach(each -> text.append("LOST ").append(each).append('\n'));
        return text.toString();
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
