package io.drover.cli.setup;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.WString;
import com.sun.jna.platform.win32.Advapi32;
import com.sun.jna.platform.win32.Advapi32Util;
import com.sun.jna.platform.win32.Win32Exception;
import com.sun.jna.platform.win32.WinReg;
import com.sun.jna.platform.win32.Winsvc;
import com.sun.jna.win32.StdCallLibrary;
import io.drover.cli.setup.WindowsService.ProcrunValue;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Points the existing service at a package. Its account and start type stay. Works only on Windows. */
public final class ServiceRegistration {
    /** Procrun uses the 32-bit view of the registry in its 64-bit build too. */
    private static final String PARAMETERS =
            "SOFTWARE\\Wow6432Node\\Apache Software Foundation\\Procrun 2.0\\" + WindowsService.NAME + "\\Parameters";

    private static final int SERVICE_NO_CHANGE = -1;

    /** A list that ends with an empty string. The agent waits for vmms and WinRM itself. */
    private static final char[] DEPENDENCIES = "Tcpip\0Afd\0\0".toCharArray();

    /** The function of advapi32.dll that JNA does not declare. It leaves as it is whatever is null. */
    interface ServiceChanges extends StdCallLibrary {
        boolean ChangeServiceConfigW(
                Winsvc.SC_HANDLE service,
                int type,
                int startType,
                int errorControl,
                WString commandLine,
                @Nullable WString group,
                @Nullable Pointer tag,
                char[] dependencies,
                @Nullable WString account,
                @Nullable WString password,
                @Nullable WString displayName);
    }

    private ServiceRegistration() {}

    /** The change takes effect at the service's next start. */
    public static void store(String commandLine, List<ProcrunValue> values) throws IOException {
        try {
            values.forEach(ServiceRegistration::write);
            setCommandLine(commandLine);
        } catch (Win32Exception e) {
            throw new IOException("Windows refused to change the service: " + e.getMessage(), e);
        }
    }

    private static void write(ProcrunValue entry) {
        WinReg.HKEY root = WinReg.HKEY_LOCAL_MACHINE;
        String key = entry.key().isEmpty() ? PARAMETERS : PARAMETERS + "\\" + entry.key();
        Advapi32Util.registryCreateKey(root, key);
        if (entry.value() instanceof Integer number) {
            Advapi32Util.registrySetIntValue(root, key, entry.name(), number);
        } else if (entry.value() instanceof List<?> items) {
            String[] texts = items.stream().map(String::valueOf).toArray(String[]::new);
            Advapi32Util.registrySetStringArray(root, key, entry.name(), texts);
        } else {
            Advapi32Util.registrySetStringValue(
                    root, key, entry.name(), entry.value().toString());
        }
    }

    private static void setCommandLine(String commandLine) {
        ServiceChanges changes = Native.load("advapi32", ServiceChanges.class);
        Winsvc.SC_HANDLE manager = opened(Advapi32.INSTANCE.OpenSCManager(null, null, Winsvc.SC_MANAGER_CONNECT));
        try {
            Winsvc.SC_HANDLE service =
                    opened(Advapi32.INSTANCE.OpenService(manager, WindowsService.NAME, Winsvc.SERVICE_CHANGE_CONFIG));
            boolean isChanged = changes.ChangeServiceConfigW(
                    service,
                    SERVICE_NO_CHANGE,
                    SERVICE_NO_CHANGE,
                    SERVICE_NO_CHANGE,
                    new WString(commandLine),
                    null,
                    null,
                    DEPENDENCIES,
                    null,
                    null,
                    null);
            int error = Native.getLastError();
            Advapi32.INSTANCE.CloseServiceHandle(service);
            if (!isChanged) {
                throw new Win32Exception(error);
            }
        } finally {
            Advapi32.INSTANCE.CloseServiceHandle(manager);
        }
    }

    private static Winsvc.SC_HANDLE opened(Winsvc.@Nullable SC_HANDLE handle) {
        if (handle == null) {
            throw new Win32Exception(Native.getLastError());
        }
        return handle;
    }
}
