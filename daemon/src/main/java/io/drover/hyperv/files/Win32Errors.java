package io.drover.hyperv.files;

import com.sun.jna.platform.win32.WinError;
import io.drover.hyperv.files.ShareException.Kind;

/** Classifies Win32 error codes. Pure: the constants are compiled in, so this loads nothing native. */
public final class Win32Errors {
    private static final int ERROR_DISK_QUOTA_EXCEEDED = 1295;
    private static final int ERROR_DISK_RESOURCES_EXHAUSTED = 314;

    private Win32Errors() {}

    /** Returns whether the code means that a file or folder does not exist. A missing server or share does not count. */
    static boolean isMissing(int code) {
        return code == WinError.ERROR_FILE_NOT_FOUND
                || code == WinError.ERROR_PATH_NOT_FOUND
                || code == WinError.ERROR_DIRECTORY;
    }

    public static Kind kindOf(int code) {
        return switch (code) {
            case WinError.ERROR_DISK_FULL,
                    WinError.ERROR_HANDLE_DISK_FULL,
                    WinError.ERROR_FILE_TOO_LARGE,
                    ERROR_DISK_QUOTA_EXCEEDED,
                    ERROR_DISK_RESOURCES_EXHAUSTED -> Kind.FULL;
            case WinError.ERROR_SEM_TIMEOUT, WinError.ERROR_TIMEOUT, WinError.ERROR_NETWORK_BUSY -> Kind.SLOW;
            case WinError.ERROR_REM_NOT_LIST,
                    WinError.ERROR_BAD_NETPATH,
                    WinError.ERROR_DEV_NOT_EXIST,
                    WinError.ERROR_UNEXP_NET_ERR,
                    WinError.ERROR_NETNAME_DELETED,
                    WinError.ERROR_BAD_NET_NAME,
                    WinError.ERROR_SHARING_PAUSED,
                    WinError.ERROR_REQ_NOT_ACCEP,
                    WinError.ERROR_VC_DISCONNECTED,
                    WinError.ERROR_NO_NET_OR_BAD_PATH,
                    WinError.ERROR_NO_NETWORK,
                    WinError.ERROR_CONNECTION_REFUSED,
                    WinError.ERROR_NETWORK_UNREACHABLE,
                    WinError.ERROR_HOST_UNREACHABLE,
                    WinError.ERROR_CONNECTION_ABORTED,
                    WinError.ERROR_HOST_DOWN,
                    // The domain controller may be one of the VMs that are failing over.
                    WinError.ERROR_NO_LOGON_SERVERS -> Kind.UNREACHABLE;
            case WinError.ERROR_ACCESS_DENIED,
                    WinError.ERROR_WRITE_PROTECT,
                    WinError.ERROR_NETWORK_ACCESS_DENIED,
                    WinError.ERROR_INVALID_PASSWORD,
                    WinError.ERROR_PRIVILEGE_NOT_HELD,
                    WinError.ERROR_LOGON_FAILURE,
                    WinError.ERROR_ACCOUNT_RESTRICTION,
                    WinError.ERROR_PASSWORD_EXPIRED,
                    WinError.ERROR_ACCOUNT_DISABLED,
                    WinError.ERROR_LOGON_TYPE_NOT_GRANTED -> Kind.DENIED;
            case WinError.ERROR_SHARING_VIOLATION,
                    WinError.ERROR_LOCK_VIOLATION,
                    WinError.ERROR_DELETE_PENDING,
                    WinError.ERROR_USER_MAPPED_FILE -> Kind.LOCKED;
            case WinError.ERROR_NOT_SAME_DEVICE -> Kind.OTHER_VOLUME;
            case WinError.ERROR_FILE_EXISTS, WinError.ERROR_ALREADY_EXISTS -> Kind.EXISTS;
            default -> Kind.UNKNOWN;
        };
    }

    /** Returns an English text, whatever the language of Windows is. */
    static String describe(int code) {
        String text = switch (kindOf(code)) {
            case FULL -> "there is not enough free space";
            case SLOW -> "the file server has not answered in time";
            case UNREACHABLE -> "the share cannot be reached";
            case DENIED -> "access is denied";
            case LOCKED -> "it is in use";
            case OTHER_VOLUME -> "a rename cannot leave its volume";
            case EXISTS -> "it already exists";
            case UNKNOWN -> "the operation failed";
        };
        return text + " (Windows error " + code + ")";
    }
}
