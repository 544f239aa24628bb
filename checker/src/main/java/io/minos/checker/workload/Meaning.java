package io.minos.checker.workload;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a parameter of a workload for the reference and the schema. The record's constructor refuses a number
 * outside the range, and {@code ScenarioReferenceTest} compares the two.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Meaning {
    /** Returns one plain sentence, or two, in Markdown. */
    String value();

    int min() default 1;

    int max() default Integer.MAX_VALUE;
}
