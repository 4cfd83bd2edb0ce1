/** The report of {@code drover inspect}, and the findings that a person has accepted. Nothing of it is stored. */
@NullMarked
package io.drover.model.inspection;

import org.jspecify.annotations.NullMarked;
