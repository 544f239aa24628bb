package io.minos.nemesis.fault.definition;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * How a hunt draws one kind of fault.
 *
 * @param weight how likely a run has it, against the other kinds of its role
 * @param aims one of these is drawn; one that is listed twice is twice as likely
 * @param parameters draws those of the scenario file
 * @param nodesMin the size of the smallest cluster for which it is drawn
 * @param withLargeValues whether it is also drawn for a load that writes large values
 * @param needsDeclaration whether it is drawn only for a store that lists it under {@code survives}
 */
public record DrawRule(
        Role role,
        double weight,
        List<Aim> aims,
        Function<Choices, Map<String, String>> parameters,
        int nodesMin,
        boolean withLargeValues,
        boolean needsDeclaration) {

    /** What a fault does for a run, which decides how it is placed among the others. */
    public enum Role {
        /** It takes nodes or links away for about as long as an election takes. Several may overlap. */
        OUTAGE,
        /** It makes the cluster slow or lopsided, and lasts while outages come and go. */
        CONDITION,
        /** An operator asks for it, and it is over when the store has answered. */
        OPERATION,
        /** It takes several steps that need a serving cluster. Only a storm, whose faults are brief, overlaps with it. */
        PROCEDURE,
        /** The store survives it only while all other nodes are well, so nothing overlaps with it. */
        EXCLUSIVE;

        /** Returns the rule for a fault of this role that keeps the defaults of its parameters. */
        public DrawRule of(double weight, Aim... aims) {
            return new DrawRule(this, weight, List.of(aims), choices -> Map.of(), 1, true, false);
        }
    }

    /** Draws the values of parameters from the run's seed. */
    public interface Choices {
        String oneOf(String... values);

        /** Draws a number, each order of magnitude as likely as the others, and appends the unit. */
        String scaled(long min, long max, String unit);

        /** Draws a time between two percentages of the election timeout. */
        String ofElection(int percentMin, int percentMax);
    }

    public DrawRule with(Function<Choices, Map<String, String>> drawn) {
        return new DrawRule(role, weight, aims, drawn, nodesMin, withLargeValues, needsDeclaration);
    }

    /** Returns this rule with one parameter, which has one of these values. */
    public DrawRule with(String parameter, String... values) {
        return with(choices -> Map.of(parameter, choices.oneOf(values)));
    }

    /** Returns this rule with one parameter, which is drawn from all magnitudes between two numbers. */
    public DrawRule scaled(String parameter, long min, long max, String unit) {
        return with(choices -> Map.of(parameter, choices.scaled(min, max, unit)));
    }

    public DrawRule fromNodes(int nodes) {
        return new DrawRule(role, weight, aims, parameters, nodes, withLargeValues, needsDeclaration);
    }

    /** Without one node, a cluster of fewer than three has no majority that holds every acknowledged write. */
    public DrawRule ifNodeCanBeLost() {
        return fromNodes(3);
    }

    public DrawRule withoutLargeValues() {
        return new DrawRule(role, weight, aims, parameters, nodesMin, false, needsDeclaration);
    }

    /** Many correct stores do not claim to survive the fault, so their failure under it would be no finding. */
    public DrawRule ifDeclared() {
        return new DrawRule(role, weight, aims, parameters, nodesMin, withLargeValues, true);
    }
}
