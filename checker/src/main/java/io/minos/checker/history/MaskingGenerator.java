package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.minos.format.output.Secrets;
import java.io.IOException;
import java.util.Objects;

/** Masks the secrets in each text of an event, and leaves its numbers and the names of its fields alone. */
public final class MaskingGenerator extends JsonGeneratorDelegate {
    private boolean isNote;

    public MaskingGenerator(JsonGenerator json) {
        super(json, false);
    }

    /** Says whether the next event is a note of Minos's. The checks need all data of a client's operation. */
    public void begin(boolean isNextANote) {
        isNote = isNextANote;
    }

    @Override
    public void writeString(String text) throws IOException {
        String field = Objects.requireNonNullElse(getOutputContext().getCurrentName(), "");
        super.writeString(
                text == null
                        ? null
                        : field.equals("errorText")
                                ? Secrets.maskedMessage(text)
                                : isNote || field.equals("error")
                                        ? Secrets.masked(field, text)
                                        : Secrets.maskedData(text));
    }
}
