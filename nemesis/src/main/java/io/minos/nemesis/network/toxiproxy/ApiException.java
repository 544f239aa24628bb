package io.minos.nemesis.network.toxiproxy;

/** A refusal, with the text and the HTTP status that Toxiproxy 2.5.0 gives. */
final class ApiException extends RuntimeException {
    private final int status;

    ApiException(String message, int status) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }

    static ApiException badBody(String why) {
        return new ApiException("bad request body: " + why, 400);
    }

    static ApiException missingField(String field) {
        return new ApiException("missing required field: " + field, 400);
    }
}
