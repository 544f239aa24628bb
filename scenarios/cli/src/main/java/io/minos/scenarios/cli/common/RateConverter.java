package io.minos.scenarios.cli.common;

import io.minos.scenarios.scenario.section.Rate;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --rate}. */
public final class RateConverter implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
        try {
            return Rate.parse(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not " + Rate.FORM);
        }
    }
}
