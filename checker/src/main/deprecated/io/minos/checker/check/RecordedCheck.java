package io.minos.checker.check;

import io.minos.checker.interop.Recording;
import java.util.function.Function;

/** @deprecated use {@link io.minos.checker.judge.ModelSpec} */
@Deprecated
public final class RecordedCheck extends ForwardingCheck {
    public RecordedCheck(Recording recording, boolean isSet, Function<Recording, Check> model) {
        super(new io.minos.checker.internal.response.RecordedCheck(recording, isSet, model));
    }
}
