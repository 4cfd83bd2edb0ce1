/** The adapter for one Hyper-V host, over WMI v2 and WS-Management. It never branches on message wording. */
@NullMarked
package io.drover.hyperv;

import org.jspecify.annotations.NullMarked;
