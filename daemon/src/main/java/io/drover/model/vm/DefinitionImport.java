package io.drover.model.vm;

/**
 * A request to copy the definition of a VM that this host owns, and has not registered, into a folder of its own.
 *
 * @param generation that of the VM's record. A second request for it finds the copy of the first, once that is on record
 * @param awaitsHandOver whether to fail while another host has the definition open, because it may yet hand it over
 */
public record DefinitionImport(VmSpec vm, long generation, boolean awaitsHandOver) {
    /**
     * What to import.
     *
     * @param definition must be on record before it is imported
     * @param whyInPlace why no copy was made; empty if there is one
     */
    public record Result(String definition, String whyInPlace) {}
}
