package io.minos.checker.model;

/** A response has a shape that the model knows, and a content that no correct store returns. */
public final class ImpossibleResponse extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public ImpossibleResponse(String message) {
        super(message);
    }
}
