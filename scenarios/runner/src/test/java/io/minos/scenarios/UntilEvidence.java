package io.minos.scenarios;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes the duration of each run in a test class a minimum: the load goes on until it has its evidence. A load of a
 * fixed few seconds is UNKNOWN on a busy machine.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(UntilEvidence.Property.class)
public @interface UntilEvidence {
    /** Sets the property that the runner reads. */
    final class Property implements BeforeAllCallback, AfterAllCallback {
        private static final String NAME = "minos.untilEvidence";

        @Override
        public void beforeAll(ExtensionContext context) {
            System.setProperty(NAME, "true");
        }

        @Override
        public void afterAll(ExtensionContext context) {
            System.clearProperty(NAME);
        }
    }
}
