package io.minos.scenarios.scenario.section;

import io.minos.scenarios.store.AttachableStore;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the URLs of an {@link AttachableStore}. They need not be URIs, and may have passwords among their properties. */
public final class StoreUrls {
    public static final String PASSWORD_VARIABLE = "MINOS_PASSWORD";

    private static final int CHARACTERS_MAX = 4_000;
    private static final String SECRET = "[\\w.-]{0,40}(?:password|passwd|passphrase|pwd|secret|token)\\d?\\s*=";
    /** A value ends only where another property begins, since people do not escape the separators in a password. */
    private static final Pattern IN_QUERY = Pattern.compile("(?is)(?<=[?&])" + SECRET + ".*?(?:&(?=[\\w.-]+=)|$)");

    private static final Pattern IN_LIST = Pattern.compile("(?is);\\s*" + SECRET + "(?:\\{[^}]*})?.*?(?=;[\\w.-]+=|$)");
    /** Oracle's URLs have an at sign after the driver's type, also without credentials. */
    private static final Pattern CREDENTIALS = Pattern.compile("(?i)" + SECRET + "|(?<!:thin:|:oci:)@");

    private static final Pattern ADDRESS = Pattern.compile("//(?:\\[([\\w:.%]+)]|([\\w.-]+))(?::(\\d{1,5}))?");

    private StoreUrls() {}

    /** Returns the comma-separated URLs, or none if no plug-in takes the first. */
    public static List<String> split(String text) {
        AttachableStore.all().filter(store -> store.lacksOnlyScheme(text)).forEach(store -> {
            throw new IllegalArgumentException("must begin with " + store.scheme() + ": for this store");
        });
        return AttachableStore.of(text.strip())
                .map(store -> {
                    if (text.length() > CHARACTERS_MAX) {
                        throw new IllegalArgumentException("must have at most " + CHARACTERS_MAX + " characters");
                    }
                    return List.of(text.strip().split(",\\s*(?=" + Pattern.quote(store.scheme()) + ":)", -1));
                })
                .orElse(List.of());
    }

    /** Returns the URLs as Minos may print and store them. Those of no plug-in stay as they are. */
    public static String withoutSecrets(String text) {
        List<String> urls = split(text);
        return urls.isEmpty()
                ? text
                : urls.stream()
                        .map(url -> IN_QUERY.matcher(url).replaceAll(""))
                        .map(url -> IN_LIST.matcher(url).replaceAll("").replaceFirst("[?&]$", ""))
                        .collect(Collectors.joining(","));
    }

    /** @throws IllegalArgumentException if the URL has credentials, which must not get into a scenario */
    public static URI encoded(String url) {
        String[] parts = url.split(":", 2);
        if (CREDENTIALS.matcher(url).find()) {
            throw new IllegalArgumentException("must be URLs without a password or an @; give the credentials by"
                    + " --user and " + PASSWORD_VARIABLE);
        } else if (parts[1].isEmpty() || url.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("must be complete URLs on one line");
        }
        return URI.create(parts[0] + ":" + URLEncoder.encode(parts[1], StandardCharsets.UTF_8));
    }

    public static String decoded(URI url) {
        return url.isOpaque() ? URLDecoder.decode(url.toString(), StandardCharsets.UTF_8) : url.toString();
    }

    /** Returns the unresolved host and the port, for the commands of faults. The port is 0 if the URL has none. */
    public static InetSocketAddress address(URI url) {
        Matcher found = ADDRESS.matcher(decoded(url));
        return !found.find()
                ? InetSocketAddress.createUnresolved("localhost", 0)
                : InetSocketAddress.createUnresolved(
                        Objects.requireNonNullElse(found.group(1), found.group(2)),
                        Math.min(0xFFFF, Integer.parseInt(Objects.requireNonNullElse(found.group(3), "0"))));
    }
}
