package io.minos.nemesis.members;

import io.minos.nemesis.fault.OperatorActions;
import java.io.IOException;

/** Operator actions that look for their own effect, because no value shows it that the load leaves alone. */
public interface VerifiedActions extends OperatorActions {
    /** Returns the effect in a few words, and throws if there was none. */
    String performAndVerify(OperatorActions.Request request) throws IOException;

    @Override
    default void perform(OperatorActions.Request request) throws IOException {
        performAndVerify(request);
    }
}
