package io.drover.api.access;

import io.drover.config.HostPort;
import io.drover.config.PageConfig.Domain;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.Printable;
import io.drover.tls.AccessRole;
import io.drover.tls.ServerTrust;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.AuthenticationException;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.Attributes;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Active Directory who somebody is. It binds over LDAPS as that person, so it needs no account of its own.
 * Methods block. Thread-safe.
 */
@SuppressWarnings("BanJNDI") // nothing but attributes is read
public final class Directory {
    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);

    /** NAME, DOMAIN\NAME or NAME@DOMAIN. */
    private static final Pattern USER =
            Pattern.compile("(?:[\\w.-]{1,64}\\\\)?([^\\\\@\\p{Cc}]{1,64})(?:@[\\w.-]{1,255})?");

    /** A controller gives these codes only for the right password: it has expired, or has to be changed first. */
    private static final Pattern OUTDATED = Pattern.compile("data (532|773)\\b");

    /** Three controllers that do not answer take less time than a browser is kept waiting. */
    private static final int SERVERS_MAX = 3;

    private static final String WAIT_MILLIS = "4000";
    private static final String NO_LOGIN = "you are not logged in";

    private final Domain domain;
    private final Supplier<List<String>> controllers;
    private volatile String lastAsked = "";

    /** Takes the supplier of the controllers' host names, which is asked if the configuration names none. */
    public Directory(Domain domain, Supplier<List<String>> controllers) {
        this.domain = domain;
        this.controllers = controllers;
    }

    /** Returns the account that a name means, without its domain and in lower case. Empty if it is no name. */
    static Optional<String> accountOf(String user) {
        Matcher parts = USER.matcher(user);
        return parts.matches() ? Optional.of(parts.group(1).strip().toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    /**
     * Returns the person, with the highest role that their groups have.
     *
     * @throws RequestException if they may not log in, or no controller answers
     */
    Person identify(String user, String password) {
        // LDAP takes an empty password for an anonymous login, which succeeds.
        String account = accountOf(user).filter(any -> !password.isEmpty()).orElseThrow(Directory::wrong);
        String principal = user.contains("\\") || user.contains("@") ? user : user + "@" + domain.name();
        List<String> failures = new ArrayList<>();
        for (HostPort server : servers()) {
            try {
                DirContext directory = bind(server, principal, password);
                lastAsked = server.host();
                try {
                    return person(directory, principal, account);
                } finally {
                    directory.close();
                }
            } catch (AuthenticationException e) {
                // Another controller would say the same, and count it towards a lockout again.
                throw OUTDATED.matcher(String.valueOf(e.getMessage())).find()
                        ? refused("your password has to be changed", "change it in Windows, then try again")
                        : wrong();
            } catch (NamingException | IOException e) {
                failures.add(server + ": " + ServerTrust.explain(e));
            }
        }
        LOG.warn(
                "no domain controller of {} can be asked: {}",
                domain.name(),
                failures.isEmpty() ? "DNS lists none" : String.join("; ", failures));
        throw new RequestException(RequestError.of(
                ErrorKind.UNREACHABLE,
                NO_LOGIN,
                "no domain controller is reachable; the agent's log says why",
                "get a link from 'drover web-ui' on a host"));
    }

    /**
     * Returns a controller that has a trusted certificate and serves this domain. Needs no account.
     *
     * @throws IOException if there is none
     */
    public HostPort test() throws IOException {
        List<String> failures = new ArrayList<>();
        for (HostPort server : servers()) {
            try {
                DirContext directory = bind(server, "", "");
                try {
                    Attribute base = directory
                            .getAttributes("", new String[] {"defaultNamingContext"})
                            .get("defaultNamingContext");
                    if (base != null
                            && base.get()
                                    .toString()
                                    .equalsIgnoreCase("DC=" + domain.name().replace(".", ",DC="))) {
                        return server;
                    }
                    failures.add(server + ": it is not a domain controller of " + domain.name());
                } finally {
                    directory.close();
                }
            } catch (NamingException e) {
                failures.add(server + ": " + ServerTrust.explain(e));
            }
        }
        throw new IOException(failures.isEmpty() ? "DNS lists no domain controller" : String.join("; ", failures));
    }

    /** Any controller may be at a site that cannot be reached. So the one that answered last comes first. */
    private List<HostPort> servers() {
        if (!domain.servers().isEmpty()) {
            return domain.servers().stream().limit(SERVERS_MAX).toList();
        }
        List<String> names = new ArrayList<>(controllers.get());
        Collections.shuffle(names);
        return names.stream()
                .sorted(Comparator.comparing(name -> !name.equals(lastAsked)))
                .limit(SERVERS_MAX)
                .map(host -> new HostPort(host, Domain.LDAPS_PORT))
                .toList();
    }

    private DirContext bind(HostPort server, String principal, String password) throws NamingException, IOException {
        return LdapSockets.connect(
                Map.of(
                        Context.PROVIDER_URL,
                        "ldaps://" + server,
                        Context.SECURITY_AUTHENTICATION,
                        "simple",
                        Context.SECURITY_PRINCIPAL,
                        principal,
                        Context.SECURITY_CREDENTIALS,
                        password,
                        "java.naming.ldap.attributes.binary",
                        "tokenGroups objectSid",
                        "com.sun.jndi.ldap.connect.timeout",
                        WAIT_MILLIS,
                        "com.sun.jndi.ldap.read.timeout",
                        WAIT_MILLIS),
                new ServerTrust(domain.caFile()).context());
    }

    /**
     * The root entry lists the SIDs of whoever has bound: their own, and those of all their groups. Only these count,
     * because a name may also be somebody else's, in a domain that this one trusts.
     */
    private Person person(DirContext directory, String principal, String account) throws NamingException {
        Attributes root = directory.getAttributes("", new String[] {"tokenGroups", "defaultNamingContext"});
        Attribute sids = root.get("tokenGroups");
        Attribute base = root.get("defaultNamingContext");
        if (sids == null || base == null) {
            throw new NamingException("it is not a domain controller of Active Directory");
        }
        LdapName top = new LdapName(base.get().toString());
        String name = namesOf(
                        sids,
                        search(
                                directory,
                                top,
                                "(&(objectClass=user)(|(userPrincipalName={0})(sAMAccountName={1})))",
                                principal,
                                account))
                .stream()
                .findFirst()
                .orElseThrow(() -> refused("your account is not in the domain " + domain.name()));
        for (AccessRole role : List.of(AccessRole.ADMINISTRATOR, AccessRole.OPERATOR, AccessRole.VIEWER)) {
            for (String group : domain.groups().getOrDefault(role, List.of())) {
                List<Attributes> found = search(directory, top, "(&(objectClass=group)(sAMAccountName={0}))", group);
                if (found.isEmpty()) {
                    LOG.warn("a role is assigned to the group '{}', which {} does not have", group, domain.name());
                } else if (!namesOf(sids, found).isEmpty()) {
                    return new Person(Printable.line(name) + "@" + domain.name(), role);
                }
            }
        }
        throw refused("your account is in none of the groups that may use this cluster", "ask its administrator");
    }

    /** JNDI escapes the values. */
    private static List<Attributes> search(DirContext directory, LdapName top, String filter, Object... values)
            throws NamingException {
        SearchControls controls = new SearchControls();
        controls.setSearchScope(SearchControls.SUBTREE_SCOPE);
        controls.setReturningAttributes(new String[] {"objectSid", "sAMAccountName"});
        // Read as a plain enumeration, the results end before the references to other partitions.
        return Collections.list(directory.search(top, filter, values, controls)).stream()
                .map(SearchResult::getAttributes)
                .toList();
    }

    /** Returns the names of those entries that have one of these SIDs. */
    private static List<String> namesOf(Attribute sids, List<Attributes> entries) throws NamingException {
        List<String> names = new ArrayList<>();
        for (Attributes entry : entries) {
            Attribute sid = entry.get("objectSid");
            Attribute name = entry.get("sAMAccountName");
            if (sid != null && name != null && sids.contains(sid.get())) {
                names.add(name.get().toString());
            }
        }
        return names;
    }

    private static RequestException wrong() {
        return refused("the name or the password is wrong, or the account is locked");
    }

    private static RequestException refused(String why, String... remedies) {
        return new RequestException(RequestError.of(ErrorKind.REFUSED, NO_LOGIN, why, remedies));
    }
}
