package io.drover.sim.hyperv.wql;

import java.util.List;
import java.util.Optional;

/** A parsed query. */
sealed interface WqlQuery {
    /**
     * A SELECT query.
     *
     * @param properties the selected properties; empty for all
     */
    record Select(List<String> properties, String className, Optional<Condition> condition) implements WqlQuery {}

    /**
     * An ASSOCIATORS OF or REFERENCES OF query. Names that were not given are empty.
     *
     * @param path the source object's path
     * @param wantsAssociations whether to return the associations instead of the objects at their other ends
     * @param role the association property that points to the source object
     * @param resultRole the association property that points to the result
     * @param isSchemaOnly whether to return classes instead of objects
     */
    record Related(
            String path,
            boolean wantsAssociations,
            String assocClass,
            String resultClass,
            String role,
            String resultRole,
            boolean isSchemaOnly)
            implements WqlQuery {}
}
