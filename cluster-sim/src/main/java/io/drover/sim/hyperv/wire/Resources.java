package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.Repository;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Resolves resource URIs and selectors. */
final class Resources {
    /** Follows the namespace in a URI that stands for all of its classes. */
    static final String ALL = "*";

    private Resources() {}

    static SchemaClass classOf(Schema schema, String uri) {
        String namespace = namespaceOf(schema, uri);
        String name = lastOf(uri);
        return schema.find(namespace, name)
                .orElseThrow(() -> WsmanFault.noClass("There is no class " + name + " in " + namespace + ".", true));
    }

    static String namespaceOf(Schema schema, String uri) {
        int end = uri.lastIndexOf('/');
        if (!uri.startsWith(SchemaClass.URI_ROOT) || end < SchemaClass.URI_ROOT.length()) {
            throw WsmanFault.noClass("The resource URI is '" + uri + "'.", false);
        }
        String namespace = uri.substring(SchemaClass.URI_ROOT.length(), end);
        if (!schema.hasNamespace(namespace)) {
            throw WsmanFault.noClass("There is no namespace " + namespace + ".", false);
        }
        return namespace;
    }

    /** Returns the last segment of a URI. */
    static String lastOf(String uri) {
        return uri.substring(uri.lastIndexOf('/') + 1);
    }

    /** Returns the selected object. Missing or extra selectors are rejected. */
    static CimObject object(Repository repository, SchemaClass type, Map<String, String> selectors) {
        if (type.isSingleton()) {
            return singleton(repository, type, selectors);
        }
        Set<String> expected = new TreeSet<>(type.keys());
        if (!expected.equals(selectors.keySet())) {
            throw WsmanFault.selectors("Selectors " + selectors.keySet() + " (expected: " + expected + ").");
        }
        return repository
                .find(Ref.to(type, selectors))
                .orElseThrow(() -> WsmanFault.notFound("There is no such " + type.name() + "."));
    }

    /** One client also sends the system's class, and hosts accept that. */
    private static CimObject singleton(Repository repository, SchemaClass type, Map<String, String> selectors) {
        if (!selectors.getOrDefault("CreationClassName", "").equalsIgnoreCase(type.name())) {
            throw WsmanFault.methodParameters("Selector CreationClassName=" + type.name() + " is missing.");
        }
        for (String name : selectors.keySet()) {
            if (!name.equals("CreationClassName") && !name.equals("SystemCreationClassName")) {
                throw WsmanFault.selectors("Selector " + name + " (expected: CreationClassName alone).");
            }
        }
        return repository.objectsOf(type).stream()
                .findFirst()
                .orElseThrow(() -> WsmanFault.notFound("There is no " + type.name() + "."));
    }
}
