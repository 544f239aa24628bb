package io.minos.reports.serve.page;

import io.minos.reports.document.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Addresses of what is served. A file's is its path below {@value #RUNS}, so that links between reports work. */
public final class Links {
    public static final String RUNS = "/runs/";
    public static final String ZIP = "/zip/";
    public static final String TRENDS = "/trends";
    public static final String COMPARE = "/compare";
    public static final String SCRIPT = "/serve.js";

    private Links() {}

    /** A run's own page. */
    public static String run(String path) {
        return RUNS + (path.isEmpty() ? "" : Page.address(path) + "/");
    }

    static String file(String run, String name) {
        return run(run) + Page.address(name);
    }

    static String zip(String run) {
        return ZIP + Page.address(run);
    }

    static String compare(String a, String b) {
        return COMPARE + "?run=" + word(a) + "&run=" + word(b);
    }

    /** With everything escaped that could mean something in an address or a header. */
    public static String word(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
