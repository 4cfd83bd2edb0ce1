/** A VM's specification, record and state. */
@NullMarked
package io.drover.model.vm;

import org.jspecify.annotations.NullMarked;
