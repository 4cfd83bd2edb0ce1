package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The groups of a Windows cluster that are no VMs. Used under the site's lock. */
public final class OtherGroups {
    /** The name of the core group. */
    public static final String CORE = "Cluster Group";

    /** The GroupType of a file server. */
    public static final long FILE_SERVER = 100;

    /** The values of a group's State. */
    public enum State {
        ONLINE(0),
        OFFLINE(1),
        FAILED(2),
        PARTLY_ONLINE(3),
        PENDING(4);

        final long code;

        State(long code) {
            this.code = code;
        }
    }

    private record Group(long type, State state) {}

    private final Map<String, Group> groups = new LinkedHashMap<>();

    OtherGroups() {
        set(CORE, 1, State.ONLINE);
        set("Available Storage", 2, State.OFFLINE);
    }

    /** Changes the state of a group, or adds one of that GroupType. */
    public void set(String name, long type, State state) {
        groups.merge(name, new Group(type, state), (known, _) -> new Group(known.type(), state));
    }

    List<CimObject> objects(SchemaClass type, String owner) {
        return groups.entrySet().stream()
                .map(group -> new CimObject(type)
                        .with("Name", group.getKey())
                        .with("GroupType", group.getValue().type())
                        .with("OwnerNode", owner)
                        .with("State", group.getValue().state().code))
                .toList();
    }
}
