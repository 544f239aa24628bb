package io.minos.checker.check.profile;

/** A profile cannot be used as written. The message is one line with the file, the place and what to do. */
public final class ProfileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ProfileException(String message) {
        super(message.replaceAll("\\p{Cntrl}+", " "));
    }
}
