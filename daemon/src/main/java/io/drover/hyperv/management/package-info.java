/** What Windows offers beyond running VMs: surveys of their definitions, failover clusters and file servers. */
@NullMarked
package io.drover.hyperv.management;

import org.jspecify.annotations.NullMarked;
