/** Lists and closes the open files of a file server, with remote procedure calls over SMB. */
@NullMarked
package io.drover.hyperv.smb;

import org.jspecify.annotations.NullMarked;
