package io.drover.sim.hyperv.schema;

/**
 * A class property or a method parameter.
 *
 * @param name as spelled in the schema, because XML is case-sensitive
 * @param type the type of a single value
 */
public record Property(String name, SchemaType type, boolean isArray) {}
