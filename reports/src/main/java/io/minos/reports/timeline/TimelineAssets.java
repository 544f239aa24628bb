package io.minos.reports.timeline;

import io.minos.reports.document.Resources;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** The parts of the page that are the same for every run. */
public final class TimelineAssets {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{[^}]*} from '\\./([a-z-]+\\.js)';\n");

    public static final String STYLE = resource("timeline.css");
    public static final String BODY = resource("body.html");
    /** The modules as one, each after those that it imports. Their top-level names must therefore differ. */
    public static final String SCRIPT = "'use strict';\n" + withImports("main.js", new HashSet<>());
    /** The browser runs this one script, and fetches nothing. */
    public static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; "
                    + "form-action 'none'; script-src 'sha256-" + sha256(SCRIPT) + "'";

    private TimelineAssets() {}

    private static String withImports(String module, Set<String> included) {
        if (!included.add(module)) return "";
        Matcher imports = IMPORT.matcher(resource(module));
        StringBuilder script = new StringBuilder();
        while (imports.find()) {
            script.append(withImports(imports.group(1), included));
        }
        return script + imports.replaceAll("").replaceAll("(?m)^export ", "");
    }

    private static String resource(String name) {
        // A browser hashes a script after it has normalized the line ends.
        return Resources.text(TimelineAssets.class, name).replace("\r\n", "\n");
    }

    private static String sha256(String text) {
        return Base64.getEncoder().encodeToString(DigestUtils.sha256(text));
    }
}
