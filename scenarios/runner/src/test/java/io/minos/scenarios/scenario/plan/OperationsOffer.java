package io.minos.scenarios.scenario.plan;

import java.util.function.Predicate;

/** The offer of a cluster of which only the operations are known. */
public record OperationsOffer(Predicate<String> supported) implements Offer {
    @Override
    public boolean supports(String operation) {
        return supported.test(operation);
    }
}
