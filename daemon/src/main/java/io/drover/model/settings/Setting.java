package io.drover.model.settings;

import io.drover.model.update.MaintenanceWindow;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a record's component a setting. The commands, the API, the page, scenario files and the reference all follow
 * from this entry, through a {@link SettingTable}. The message that stores the record needs a field of the same name.
 *
 * <p>The component is an {@code int}, a {@code boolean}, an enum, a {@code Duration}, a {@code long} of bytes, a
 * {@link ReadySign}, a {@link MaintenanceWindow}, signals, or a list of nodes or VMs. Values are written here as an operator types them.
 *
 * <p>On a method {@code x()}, it makes a <em>derived</em> setting, which is not stored: it is computed from the others,
 * and {@code withX(value)} changes those.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.METHOD})
public @interface Setting {
    /** What a form calls it, such as "Preferred hosts". */
    String label();

    /** The glossary's name, where it differs from the released one, which programs get. Operators may type either. */
    String term() default "";

    /** The name that records, backups and JSON have, if it is not the one in Java. */
    String stored() default "";

    /** What it means, as a phrase. The range is added to it. */
    String help();

    /** Empty for a list, and for a setting that must be given. */
    String byDefault() default "";

    /** The smallest number, size or duration. */
    String least() default "0";

    /** The largest number, size or duration; empty for no limit. */
    String most() default "";

    /** Whether its bytes are bytes per second, which may also be written in bits. */
    boolean isRate() default false;

    /** Marks a component that has settings itself. Their names begin with the component's, as in lease.duration. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @interface Group {}
}
