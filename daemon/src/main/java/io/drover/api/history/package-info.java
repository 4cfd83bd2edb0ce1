/** The histories of availability and load, which agents keep in their data folders and not in ZooKeeper. */
@NullMarked
package io.drover.api.history;

import org.jspecify.annotations.NullMarked;
