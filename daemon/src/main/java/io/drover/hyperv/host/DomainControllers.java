package io.drover.hyperv.host;

import io.drover.config.HypervisorConfig;
import io.drover.config.HypervisorConfig.Hyperv.Login;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the domain controllers that logins depend on. Blocks. */
public final class DomainControllers {
    private static final Logger LOG = LoggerFactory.getLogger(DomainControllers.class);

    private DomainControllers() {}

    /** Returns their host names, sorted; empty if the login needs none, or the host's name servers do not say. */
    public static List<String> neededFor(HypervisorConfig.Hyperv config) {
        boolean isKerberos = !(config.login() instanceof Login.Basic || config.login() instanceof Login.Certificate);
        String[] name = config.address().getHost().split("\\.", 2);
        return isKerberos && name.length == 2 ? of(name[1]) : List.of();
    }

    /** Returns the host names of a domain's controllers, sorted; empty if the host's name servers do not say. */
    public static List<String> of(String domain) {
        return of(domain, "dns:");
    }

    /** Asks the name servers of this JNDI address. */
    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI takes a Hashtable, and only text is read from DNS
    static List<String> of(String domain, String nameServers) {
        try {
            DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                    Context.INITIAL_CONTEXT_FACTORY,
                    "com.sun.jndi.dns.DnsContextFactory",
                    Context.PROVIDER_URL,
                    nameServers)));
            try {
                Attribute records = dns.getAttributes("_kerberos._tcp." + domain, new String[] {"SRV"})
                        .get("SRV");
                // A record reads: priority weight port name.
                return records == null
                        ? List.of()
                        : Collections.list(records.getAll()).stream()
                                .map(record -> record.toString().replaceAll(".* |\\.$", ""))
                                .sorted()
                                .distinct()
                                .toList();
            } finally {
                dns.close();
            }
        } catch (NamingException e) {
            LOG.debug("the domain controllers of {} are unknown: {}", domain, e.toString());
            return List.of();
        }
    }
}
