package io.minos.scenarios.bench.plainstore;

import java.util.Map;

/** Ends a request with one of the protocol's errors. */
final class RequestRefused extends Exception {
    static final int UNSUPPORTED = 10;
    static final int INDETERMINATE = 13;
    static final int MISSING = 20;
    static final int CONFLICT = 22;

    private final int code;

    RequestRefused(int code) {
        super(null, null, false, false);
        this.code = code;
    }

    Map<String, Object> response() {
        return PlainJson.object("type", "error", "code", code);
    }
}
