package io.minos.node.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** Looks up SRV records at the system's name servers, with the JDK's DNS client. */
final class SrvRecords {
    private SrvRecords() {}

    /** Returns the targets as sorted {@code host:port}, or an empty list if the name has no records. */
    @SuppressWarnings("BanJNDI") // The DNS provider returns attributes as text, and deserializes nothing.
    static List<String> targets(String name) throws NamingException {
        // Three attempts wait for 1, 2 and 4 s.
        DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                Context.INITIAL_CONTEXT_FACTORY,
                "com.sun.jndi.dns.DnsContextFactory",
                "com.sun.jndi.dns.timeout.retries",
                "3")));
        try {
            NamingException failure = null;
            for (String candidate : candidates(name)) {
                try {
                    Attribute records =
                            dns.getAttributes(candidate, new String[] {"SRV"}).get("SRV");
                    if (records != null) {
                        return targets(records);
                    }
                } catch (NameNotFoundException none) {
                    // The next search domain may have it.
                } catch (NamingException failed) {
                    failure = failed;
                }
            }
            if (failure != null) {
                throw failure;
            }
            return List.of();
        } finally {
            dns.close();
        }
    }

    private static List<String> targets(Attribute records) throws NamingException {
        Set<String> targets = new TreeSet<>();
        for (Object record : Collections.list(records.getAll())) {
            String[] fields = record.toString().split(" ", 4); // priority, weight, port and target
            if (!fields[3].equals(".")) { // RFC 2782: this target says that the service is not offered.
                targets.add(fields[3].replaceFirst("[.]$", "") + ":" + fields[2]);
            }
        }
        return List.copyOf(targets);
    }

    /** The JDK's client ignores the search domains, which the short name of a Kubernetes service needs. */
    private static List<String> candidates(String name) {
        if (name.endsWith(".")) {
            return List.of(name);
        }
        List<String> names = new ArrayList<>(List.of(name));
        try {
            for (String line : Files.readAllLines(Path.of("/etc/resolv.conf"))) {
                if (line.matches("(search|domain)\\s.*")) {
                    Arrays.stream(line.split("\\s+"))
                            .skip(1)
                            .filter(domain -> !domain.equals("."))
                            .forEach(domain -> names.add(name + "." + domain));
                }
            }
        } catch (IOException unreadable) {
            // There are no search domains then.
        }
        return names;
    }
}
