package io.drover.engine.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSpreadTest {

    /** Each letter is the rack of one host, numbered from 1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            own racks take the first,           abcdefg, 1,     12345
            new servers go to the empty racks,  aaaabbc, 1,     12567
            a crowded rack gives one up,        aaabbc,  12345, 23456
            four servers become three,          aabc,    1234,  134
            three stay three,                   aabc,    134,   134
            one rack changes nothing,           aaaaaa,  12345, 12345
            """)
    void serversAreSpread(String what, String rackOfEach, String before, String after) {
        Map<Integer, ServerHost> hosts = new TreeMap<>();
        Map<String, List<NodeId>> byRack = new TreeMap<>();
        for (int id = 1; id <= rackOfEach.length(); id++) {
            NodeId node = new NodeId("hv" + id);
            hosts.put(id, ServerHost.of(NodeRecord.unseen(node, true), Duration.ZERO));
            byRack.computeIfAbsent(rackOfEach.substring(id - 1, id), _ -> new ArrayList<>())
                    .add(node);
        }
        Racks racks = Racks.of(byRack.entrySet().stream()
                .map(rack -> new Rack(rack.getKey(), "", rack.getValue(), 0, 0))
                .toList());
        Set<Integer> servers =
                before.chars().mapToObj(Character::getNumericValue).collect(Collectors.toCollection(TreeSet::new));

        new ServerSpread(hosts, racks)
                .choose(
                        servers,
                        hosts.keySet().stream()
                                .filter(id -> !servers.contains(id))
                                .toList());

        assertThat(servers.stream().map(String::valueOf).collect(Collectors.joining()))
                .as(what)
                .isEqualTo(after);
    }
}
