package io.drover.sim.samba;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hierynomus.mserref.NtStatus;
import com.hierynomus.msfscc.FileInformationClass;
import com.hierynomus.mssmb2.LeaseKey;
import com.hierynomus.mssmb2.SMB2CreateDisposition;
import com.hierynomus.mssmb2.SMB2Dialect;
import com.hierynomus.mssmb2.SMB2FileId;
import com.hierynomus.mssmb2.SMB2LeaseState;
import com.hierynomus.mssmb2.SMB2OplockLevel;
import com.hierynomus.mssmb2.SMB2Packet;
import com.hierynomus.mssmb2.SMBApiException;
import com.hierynomus.mssmb2.messages.SMB2Close;
import com.hierynomus.mssmb2.messages.SMB2CreateRequest;
import com.hierynomus.mssmb2.messages.SMB2CreateResponse;
import com.hierynomus.mssmb2.messages.SMB2QueryInfoRequest;
import com.hierynomus.mssmb2.messages.create.SMB2LeaseCreateContext;
import com.hierynomus.mssmb2.messages.create.SMB2LeaseResponseContext;
import com.hierynomus.protocol.commons.buffer.Buffer;
import com.hierynomus.protocol.commons.concurrent.Futures;
import com.hierynomus.protocol.transport.TransportException;
import com.hierynomus.smbj.common.SMBRuntimeException;
import com.hierynomus.smbj.common.SmbPath;
import com.hierynomus.smbj.connection.LeaseEntry;
import com.hierynomus.smbj.session.Session;
import com.hierynomus.smbj.share.DiskShare;
import java.util.List;

/**
 * A file that a host keeps open. It acknowledges lease breaks, and never requests a lost lease again. It uses smbj's
 * messages directly, because smbj's file API leases only directories. Thread-safe.
 */
public final class SmbHandle implements AutoCloseable {
    private static final long READ_WRITE_HANDLE_CACHING = 0x7;
    private static final SMB2Dialect DIALECT = SMB2Dialect.SMB_3_1_1;

    private final HostConnection connection;
    private final DiskShare share;
    private final Session session;
    private final long tree;
    private final LeaseEntry lease;
    private final SMB2FileId id;

    SmbHandle(HostConnection connection, DiskShare share, String path, OpenMode mode, boolean isLeased) {
        this.connection = connection;
        this.share = share;
        session = share.getTreeConnect().getSession();
        tree = share.getTreeConnect().getTreeId();
        lease = new LeaseEntry(LeaseKey.random(), null, READ_WRITE_HANDLE_CACHING, path);
        lease.setOwner(session, tree, DIALECT);
        // A break can arrive before this thread has seen the response.
        session.getConnection().getLeaseManager().register(lease);
        try {
            SMB2CreateResponse response = (SMB2CreateResponse) send(createRequest(path, mode, isLeased));
            id = response.getFileId();
            SMB2LeaseResponseContext granted = response.getLeaseResponseContext();
            if (granted != null && !lease.isBroken()) {
                lease.setGrantedState(granted.getLeaseState());
            }
        } catch (Buffer.BufferException | SMBRuntimeException e) {
            forgetLease();
            throw SMBRuntimeException.Wrapper.wrap(e);
        }
    }

    private SMB2CreateRequest createRequest(String path, OpenMode mode, boolean isLeased) {
        return new SMB2CreateRequest(
                DIALECT,
                session.getSessionId(),
                tree,
                null,
                mode.access(),
                null,
                mode.sharing(),
                SMB2CreateDisposition.FILE_OPEN,
                null,
                new SmbPath(share.getSmbPath(), path),
                isLeased ? SMB2OplockLevel.SMB2_OPLOCK_LEVEL_LEASE : SMB2OplockLevel.SMB2_OPLOCK_LEVEL_NONE,
                isLeased
                        ? List.of(SMB2LeaseCreateContext.v2(lease.getLeaseKey(), READ_WRITE_HANDLE_CACHING, null)
                                .toCreateContext())
                        : List.of());
    }

    /** Asks the server whether the handle is still valid. False for a host without power. Blocks while the share hangs. */
    public boolean isOpen() {
        try {
            connection.run(_ -> share.queryInfo(
                    id,
                    SMB2QueryInfoRequest.SMB2QueryInfoType.SMB2_0_INFO_FILE,
                    null,
                    FileInformationClass.FilePositionInformation,
                    null));
            return true;
        } catch (SMBRuntimeException e) {
            return false;
        }
    }

    /** Returns whether the lease includes handle caching, without which a conflicting open does not detect a dead holder. */
    public boolean hasHandleLease() {
        return SMB2LeaseState.isHandle(lease.getGrantedState());
    }

    /** Blocks while the share hangs. The server keeps the handle if the host has no power. */
    @Override
    public void close() {
        try {
            connection.run(_ -> {
                if (share.isConnected()) {
                    send(new SMB2Close(DIALECT, session.getSessionId(), tree, id));
                }
            });
        } catch (SMBRuntimeException e) {
            // The handle or its connection is already gone.
        } finally {
            forgetLease();
        }
    }

    private void forgetLease() {
        session.getConnection().getLeaseManager().unregister(lease.getLeaseKey());
    }

    @CanIgnoreReturnValue
    private SMB2Packet send(SMB2Packet request) {
        try {
            SMB2Packet response = Futures.get(session.<SMB2Packet>send(request), TransportException.Wrapper);
            if (!NtStatus.isSuccess(response.getHeader().getStatusCode())) {
                throw new SMBApiException(response.getHeader(), lease.getPath());
            }
            return response;
        } catch (TransportException e) {
            throw new SMBRuntimeException(e);
        }
    }
}
