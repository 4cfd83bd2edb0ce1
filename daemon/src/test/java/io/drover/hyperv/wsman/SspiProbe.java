package io.drover.hyperv.wsman;

import com.sun.jna.Pointer;
import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.platform.win32.SspiUtil.ManagedSecBufferDesc;
import com.sun.jna.ptr.IntByReference;
import io.drover.tls.ServerTrust;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import javax.security.auth.Subject;
import org.ietf.jgss.ChannelBinding;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/**
 * Logs in as on Windows, with the JDK's Kerberos in the place of Windows' library. Arguments: principal, keytab and the
 * certificate to trust. Each line of its input is {@code HOST:PORT} and a {@link Binding}, and brings one line.
 */
public final class SspiProbe extends SspiWithoutSealing {
    /** The JDK makes bindings in the form of Windows only through this package. */
    public static final String JVM_OPTION =
            "--add-exports=java.security.jgss/sun.security.jgss.krb5.internal=ALL-UNNAMED";

    /** What becomes of the binding on its way. */
    enum Binding {
        KEPT,
        DROPPED,
        OF_ANOTHER_SERVER
    }

    private final Subject subject;
    private final Binding binding;
    private GSSContext context;
    private int handles;

    private SspiProbe(Subject subject, Binding binding) {
        this.subject = subject;
        this.binding = binding;
    }

    public static void main(String[] args) throws Exception {
        Subject subject = new KerberosLogin(
                        new WsmanAuthentication.Ticket.Keytab(args[0], Path.of(args[1])),
                        () -> null,
                        InstantSource.system())
                .subject();
        WsmanAuthentication.Kerberos own = WsmanAuthentication.Kerberos.with(new WsmanAuthentication.Ticket.OfSystem());
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            SspiProbe windows = new SspiProbe(subject, Binding.valueOf(words[1]));
            URI endpoint = URI.create("https://" + words[0] + "/wsman");
            WsmanSettings settings =
                    WsmanSettings.of(endpoint, own, new ServerTrust(Optional.of(Path.of(args[2]))).context());
            Prover prover = new KerberosProver(own, endpoint.getHost(), false, () -> Optional.of(windows));
            try (WsmanSession session = new WsmanSession(settings, prover, exchange -> {})) {
                session.identify(Duration.ofSeconds(30));
                session.references(
                        CimQuery.all(CimNamespace.VIRTUALIZATION.cimClass("Msvm_ComputerSystem")),
                        Duration.ofSeconds(30));
                System.out.println(windows.handles == 0 ? "ACCEPTED" : "LEAKED");
            } catch (CimException e) {
                System.out.println(e.kind());
            }
        }
        System.exit(0);
    }

    @Override
    public int AcquireCredentialsHandle(
            String principal,
            String securityPackage,
            int use,
            Pointer logonId,
            Pointer authData,
            Pointer getKey,
            Pointer getKeyArgument,
            Sspi.CredHandle credentials,
            Sspi.TimeStamp expiry) {
        handles++;
        return 0;
    }

    @Override
    public int InitializeSecurityContext(
            Sspi.CredHandle credentials,
            Sspi.CtxtHandle earlier,
            String target,
            int requirements,
            int reserved,
            int representation,
            Sspi.SecBufferDesc input,
            int alsoReserved,
            Sspi.CtxtHandle newContext,
            Sspi.SecBufferDesc output,
            IntByReference attributes,
            Sspi.TimeStamp expiry) {
        try {
            if (earlier == null) {
                begin(target, buffer(input, 14));
                newContext.dwLower = new Pointer(++handles);
            }
            byte[] reply = buffer(input, Sspi.SECBUFFER_TOKEN).orElse(new byte[0]);
            byte[] token = Subject.callAs(subject, () -> context.initSecContext(reply, 0, reply.length));
            Sspi.SecBuffer made = ((ManagedSecBufferDesc) output).getBuffer(0);
            made.cbBuffer = token == null ? 0 : token.length;
            made.pvBuffer.write(0, token == null ? new byte[0] : token, 0, made.cbBuffer);
            return context.isEstablished() ? 0 : 0x00090312;
        } catch (Exception e) {
            return 0x80090303;
        }
    }

    private void begin(String target, Optional<byte[]> bindings) throws Exception {
        GSSManager manager = GSSManager.getInstance();
        GSSName peer = manager.createName(target.replace('/', '@'), GSSName.NT_HOSTBASED_SERVICE);
        context = manager.createContext(peer, new Oid("1.2.840.113554.1.2.2"), null, GSSContext.DEFAULT_LIFETIME);
        if (bindings.isPresent() && binding != Binding.DROPPED) {
            ByteBuffer header = ByteBuffer.wrap(bindings.get()).order(ByteOrder.LITTLE_ENDIAN);
            byte[] data = Arrays.copyOfRange(bindings.get(), header.getInt(28), header.getInt(28) + header.getInt(24));
            data[data.length - 1] ^= (byte) (binding == Binding.OF_ANOTHER_SERVER ? 1 : 0);
            context.setChannelBinding(Class.forName("sun.security.jgss.krb5.internal.TlsChannelBindingImpl")
                    .asSubclass(ChannelBinding.class)
                    .getConstructor(byte[].class)
                    .newInstance((Object) data));
        }
    }

    private static Optional<byte[]> buffer(Sspi.SecBufferDesc all, int type) {
        for (int i = 0; all != null && i < all.cBuffers; i++) {
            Sspi.SecBuffer each = ((ManagedSecBufferDesc) all).getBuffer(i);
            if (each.BufferType == type) {
                return Optional.of(each.getBytes());
            }
        }
        return Optional.empty();
    }

    @Override
    public int DeleteSecurityContext(Sspi.CtxtHandle ended) {
        handles--;
        return 0;
    }

    @Override
    public int FreeCredentialsHandle(Sspi.CredHandle credentials) {
        handles--;
        return 0;
    }
}
