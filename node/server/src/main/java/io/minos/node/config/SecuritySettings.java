package io.minos.node.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A security setting that the node does not apply stops its start, because its author would rely on a protection that
 * is not there. The node may not know the setting, a configuration file may override it, or it may have nothing to act
 * on. No message shows a value, which could be a password.
 */
final class SecuritySettings {
    /** Words identify a setting, so that misspelt names and those of other versions of etcd are covered too. */
    private static final Pattern WORDS = Pattern.compile("-(m?tls|ssl|(ca)?cert|cipher|auth|passw|(in)?secur|trust"
            + "|(b|en)crypt|whitelist|allow|jwt|secret|credential|transport|cors)"
            + "|-(ca|crl|san|acl|rbac)(file|s)?-|-key-?(file-|path-|$)");
    /** Kubernetes sets these variables for every service, and one may be called etcd-tls. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("ETCD_(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT(_[0-9]+_(TCP|UDP|SCTP).*)?)");

    private SecuritySettings() {}

    /** @param name of a flag, a variable or a key, in any case and with any separators */
    static boolean isOne(String name) {
        String words = name.replaceAll("(?<=[a-z])(?=[A-Z])|[^A-Za-z0-9]+", "-").toLowerCase(Locale.ROOT);
        return WORDS.matcher("-" + words + "-").find()
                && !SERVICE_LINK.matcher(name).matches();
    }

    /** @param setting says where it was given, such as "the variable ETCD_X" */
    static ConfigException unknown(String setting) {
        return notApplied(setting, "the node does not know it", "correct or remove it");
    }

    static ConfigException notApplied(String setting, String reason, String remedy) {
        return new ConfigException(
                ConfigException.INVALID,
                setting + " is a security setting that would not be applied, because " + reason + ": " + remedy);
    }

    /** Refuses a flag that has nothing to act on, such as a CA for clients if all client URLs are http. */
    static void checkEffective(Settings settings) throws ConfigException {
        for (Flag flag : Flags.all()) {
            Optional<String> lacking =
                    settings.isChanged(flag.name()) ? flag.needs().lacking(settings) : Optional.empty();
            if (lacking.isPresent()) {
                throw notApplied(settings.source(flag.name()), "it needs " + lacking.get(), "add that, or remove it");
            }
        }
    }

    /** A configuration file counts alone, so it must repeat each security setting that is given beside it. */
    static void checkBesideFile(Settings file, Settings commandLine, Map<String, String> environment)
            throws ConfigException {
        checkRepeated(file, commandLine);
        Map<String, String> variables = new TreeMap<>(environment);
        variables
                .entrySet()
                .removeIf(variable ->
                        !isOne(variable.getKey()) && !isHttpsListener(variable.getKey(), variable.getValue()));
        Settings fromVariables = new Settings();
        Environment.read(variables, fromVariables);
        checkRepeated(file, fromVariables);
    }

    private static void checkRepeated(Settings file, Settings beside) throws ConfigException {
        for (Flag flag : Flags.all()) {
            String name = flag.name();
            String value = beside.text(name);
            if (beside.isChanged(name)
                    && (isOne(name) || isHttpsListener(name, value))
                    && !value.equals(file.text(name))) {
                throw notApplied(beside.source(name), "only the configuration file counts", "move it into that file");
            }
        }
    }

    private static boolean isHttpsListener(String name, String value) {
        return name.toLowerCase(Locale.ROOT).contains("listen") && value.contains("https://");
    }
}
