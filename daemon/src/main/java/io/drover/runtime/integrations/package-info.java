/** Tests, stores and uses the BMCs, notification targets and domain that are cluster settings. */
@NullMarked
package io.drover.runtime.integrations;

import org.jspecify.annotations.NullMarked;
