package io.drover.sim.hyperv.repository;

import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The current objects of a host. */
public interface Repository {
    Schema schema();

    /** Returns the host name as WMI writes it: in upper case, without the domain. */
    String hostName();

    /** Returns fresh copies of the objects of exactly this class. */
    List<CimObject> objectsOf(SchemaClass type);

    /** Returns the objects of a class and its subclasses. */
    default List<CimObject> familyOf(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        schema().familyOf(type).forEach(each -> all.addAll(objectsOf(each)));
        return all;
    }

    /** Returns objects of a class and its subclasses, among them the one that the reference means, if there is one. */
    default List<CimObject> candidates(SchemaClass type, Ref target) {
        return familyOf(type);
    }

    /** Returns objects of a class and its subclasses, among them all whose InstanceID begins with a text. */
    default List<CimObject> candidates(SchemaClass type, String idPrefix) {
        return familyOf(type);
    }

    /** Resolves a reference. */
    default Optional<CimObject> find(Ref target) {
        return schema().findIgnoringCase(target.namespace(), target.className())
                .flatMap(type -> candidates(type, target).stream()
                        .filter(each -> sameKeys(each.ref(), target))
                        .findFirst());
    }

    private static boolean sameKeys(Ref object, Ref wanted) {
        return new Ref(object.namespace(), wanted.className(), object.keys()).matches(wanted);
    }
}
