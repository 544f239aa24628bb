package io.minos.format.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The secrets of this process. It learns them from its inputs, and masks them in its outputs by names such as
 * {@code MINOS_SECRET_PASSWORD}, from whose variables a replay takes them again. A secret that it has not learned is
 * masked by stars, if the text says what it is. Thread-safe.
 */
public final class Secrets {
    static final String PREFIX = "MINOS_SECRET_";

    private static final Pattern MASK = Pattern.compile(PREFIX + "[A-Z0-9_]+");
    /** Variables are named more freely than flags. */
    private static final Pattern VARIABLE =
            Pattern.compile("(?i)(?!.*_(FILE|PATH|DIR|METHOD|SOCK|INITIAL_CLUSTER_TOKEN)$|(OLD)?PWD$)"
                    + ".*(PASS|PWD|SECRET|TOKEN|CREDENTIAL|COOKIE|DSN|SALT|LICENSE|(KEYS?|AUTH)(_|$)).*");
    /** These keys of a scenario have prose or patterns, whose words must stay in the logs. */
    private static final Set<String> PROSE = Set.of("description", "hypothesis", "logLine", "await", "name");

    private static final Map<String, KnownSecret> BY_VALUE = new ConcurrentHashMap<>();
    private static final Map<String, String> BY_NAME = new ConcurrentHashMap<>();

    /** Says how much is masked. Each scope has what the one before it has. */
    public enum Scope {
        /** The secrets that were learned, but a plain word only where the text says what it is. */
        KNOWN,
        /** Whatever the text says is a secret. */
        TEXT,
        /** Plain words everywhere, which suits what a store or a user's program has said. */
        MESSAGE
    }

    private record Span(int start, int end, String mask) {}

    static {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.forEach((name, value) -> {
            if (MASK.matcher(name).matches() && !value.isEmpty()) register(name, value);
        });
        environment.forEach(Secrets::learnVariable);
    }

    private Secrets() {}

    /** Learns a secret, and each line of one that has several. */
    public static synchronized void add(String name, String value) {
        if (BY_VALUE.containsKey(value) || !SecretPlaces.mayBeSecret(value)) return;
        String wanted = PREFIX
                + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_").replaceAll("^_|_$", "");
        String free = wanted;
        for (int twin = 2; BY_NAME.containsKey(free); twin++) free = wanted + "_" + twin;
        register(free, value);
        if (value.contains("\n")) value.lines().forEach(line -> add(name + " line", line.strip()));
    }

    private static void register(String name, String value) {
        BY_NAME.put(name, value);
        BY_VALUE.putIfAbsent(value, KnownSecret.of(name, value));
    }

    /** Learns the secrets in a command, a URL or a file of settings. */
    public static void learn(String text) {
        SecretPlaces.in(text).forEach(place -> add(place.name(), text.substring(place.start(), place.end())));
    }

    /** Learns the secrets in the words of a command that no shell reads any more. */
    public static void learn(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String[] setting = words.get(i).split("=", 2);
            if (setting.length == 2) {
                learn(setting[0], setting[1]);
            } else if (i + 1 < words.size()
                    && setting[0].startsWith("-")
                    && !words.get(i + 1).startsWith("-")) {
                learn(setting[0], words.get(i + 1));
            }
        }
        learn(String.join(" ", words));
    }

    /** Learns the value of a flag or a setting if its name says that it is a secret, and else the secrets in it. */
    public static void learn(String name, String value) {
        if (name.matches("[\\w.-]+") && SecretPlaces.isSecretName(name)) add(name, value);
        learn(value);
    }

    /** Does the same for a variable. A path is where a secret is kept, and is none itself. */
    public static void learnVariable(String name, String value) {
        if (VARIABLE.matcher(name).matches() && !(value.startsWith("/") && new File(value).exists())) add(name, value);
        if (value.contains("@") || value.contains("=")) learn(value);
    }

    /** Learns the secrets in a file's tree. */
    public static void learn(JsonNode tree) {
        learn("", tree);
    }

    private static void learn(String key, JsonNode node) {
        if (node.isValueNode() && !PROSE.contains(key)) {
            learn(key, node.asText());
        } else if (node.isArray()) {
            learn(node.valueStream().map(JsonNode::asText).toList());
            node.forEach(element -> learn(key, element));
        }
        node.properties().forEach(field -> learn(field.getKey(), field.getValue()));
    }

    /** Returns whether a value in the place of this placeholder would be a secret. */
    public static boolean wouldMask(String template, String placeholder) {
        String probe = "minosProbe1";
        String text = template.replace(placeholder, probe);
        return SecretPlaces.in(text).stream()
                .anyMatch(place -> text.substring(place.start(), place.end()).contains(probe));
    }

    /**
     * Returns the text with the values in place of their masks.
     *
     * @param refusal creates the exception for a sentence that says which variable is missing
     */
    public static String restored(String text, Function<String, RuntimeException> refusal) {
        return MASK.matcher(text)
                .replaceAll(mask -> Matcher.quoteReplacement(Optional.ofNullable(BY_NAME.get(mask.group()))
                        .orElseThrow(() ->
                                refusal.apply("has a masked secret; give its value in the variable " + mask.group()))));
    }

    /** Does the same to each text of a tree, which it leaves as it is. */
    public static JsonNode restored(JsonNode node, Function<String, RuntimeException> refusal) {
        if (node.isTextual()) return TextNode.valueOf(restored(node.asText(), refusal));
        if (node.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(node.valueStream()
                            .map(element -> restored(element, refusal))
                            .toList());
        }
        if (!node.isObject()) return node;
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), restored(field.getValue(), refusal)));
        return copy;
    }

    /** Returns the variables with which another process of Minos can read what this one has written. */
    public static Map<String, String> variables() {
        return Map.copyOf(BY_NAME);
    }

    /** Masks a text of Minos's own. */
    public static String masked(String text) {
        return replaced(text, spans(text, Scope.TEXT));
    }

    /** Masks the value of a setting, whose name may say that it is a secret. */
    public static String masked(String name, String value) {
        KnownSecret known = BY_VALUE.get(value);
        return known != null && SecretPlaces.isSecretName(name) ? known.name() : masked(value);
    }

    /** Masks what a store or a user's program has said. */
    public static String maskedMessage(String text) {
        return replaced(text, spans(text, Scope.MESSAGE));
    }

    /** Masks a key or a value of an operation. Different texts stay different, so that no verdict changes. */
    public static String maskedData(String text) {
        List<Span> spans = new ArrayList<>();
        for (KnownSecret known : BY_VALUE.values()) {
            if (!known.isWord() && text.contains(known.anchor())) addSpans(known, text, spans);
        }
        return replaced(text, spans);
    }

    /** Overwrites the secrets in these bytes with stars, so that all positions stay. Returns whether it found any. */
    public static boolean overwrite(byte[] bytes, Scope scope) {
        List<Span> spans = spans(new String(bytes, StandardCharsets.ISO_8859_1), scope);
        spans.forEach(span -> Arrays.fill(bytes, span.start(), span.end(), (byte) '*'));
        return !spans.isEmpty();
    }

    private static void addSpans(KnownSecret known, String text, List<Span> spans) {
        known.in(text).forEach(found -> spans.add(new Span(found.start(), found.end(), known.name())));
    }

    private static List<Span> spans(String text, Scope scope) {
        List<Span> spans = new ArrayList<>();
        for (KnownSecret known : BY_VALUE.values()) {
            if (scope == Scope.MESSAGE || !known.isWord()) addSpans(known, text, spans);
        }
        var taken = new BitSet();
        spans.forEach(span -> taken.set(span.start(), span.end()));
        for (SecretPlaces.Place place : SecretPlaces.in(text)) {
            KnownSecret known = BY_VALUE.get(text.substring(place.start(), place.end()));
            if (known != null) {
                spans.add(new Span(place.start(), place.end(), known.name()));
            } else if (scope != Scope.KNOWN && place.isCertain() && !taken.get(place.start())) {
                spans.add(new Span(place.start(), place.end(), "***"));
            }
        }
        return spans;
    }

    /** Of spans that overlap, the first and longest gives the mask. */
    private static String replaced(String text, List<Span> spans) {
        if (spans.isEmpty()) return text;
        spans.sort(Comparator.comparingInt(Span::start).thenComparingInt(span -> -span.end()));
        var masked = new StringBuilder();
        int done = 0;
        for (Span span : spans) {
            if (span.start() >= done) masked.append(text, done, span.start()).append(span.mask());
            done = Math.max(done, span.end());
        }
        return masked.append(text, done, text.length()).toString();
    }
}
