package io.drover.hyperv.smb;

import java.io.IOException;
import java.util.List;

/**
 * A connection to the Server Service of one file server (MS-SRVS). Calls block, on Windows for minutes and without
 * reacting to interrupts. They throw {@link SrvsvcException} if the server gave an error code. Used by one thread.
 */
public interface SrvsvcSession extends AutoCloseable {
    /** Opens sessions with one server. */
    interface Connector {
        SrvsvcSession connect() throws IOException;
    }

    /**
     * One handle.
     *
     * @param id may be reused after the handle is closed. On Samba, several handles can have the same
     * @param user with or without a domain
     * @param path local to the server. Samba reports {@code /srv/x} as {@code C:\srv\x}
     */
    record OpenFile(int id, String user, String path) {}

    /** Returns the SV_TYPE flags of NetServerGetInfo. */
    int serverType() throws IOException;

    /** Returns a share's folder, in the form of {@link OpenFile#path}. */
    String folderOf(String share) throws IOException;

    /** Returns the handles of all users. The list is never partial. */
    List<OpenFile> openFiles() throws IOException;

    /** Returns whether the server says that a listed handle's ID now belongs to another. Samba cannot be asked. */
    default boolean isIdReused(OpenFile file) {
        return false;
    }

    /** Closes every handle with this ID. Samba does so shortly after it has answered. */
    void closeFile(int id) throws IOException;

    @Override
    void close();
}
