package io.minos.scenarios.run.composer;

import io.minos.checker.measure.assertion.CommandRole;
import io.minos.checker.measure.assertion.TestTemplate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Decides which command of the load starts next. It is pure, and not thread-safe. */
final class CommandSchedule {
    private final Deck drivers;
    private final Deck anytime;
    private final int parallel;
    private final RandomGenerator random;

    /** Deals its commands in shuffled rounds, so that even a short run has each of them. */
    private final class Deck {
        private final List<String> round;
        private final List<String> left = new ArrayList<>();

        Deck(List<String> round) {
            this.round = round;
        }

        Optional<String> takeIf(Predicate<String> mayStart) {
            if (left.isEmpty()) {
                round.forEach(command -> left.add(random.nextInt(left.size() + 1), command));
            }
            return !left.isEmpty() && mayStart.test(left.get(0)) ? Optional.of(left.remove(0)) : Optional.empty();
        }
    }

    CommandSchedule(TestTemplate template, int parallel, RandomGenerator random) {
        this.parallel = parallel;
        this.random = random;
        List<String> round = new ArrayList<>(template.of(CommandRole.SERIAL_DRIVER));
        Collections.nCopies(parallel, template.of(CommandRole.PARALLEL_DRIVER)).forEach(round::addAll);
        List<String> singletons = template.of(CommandRole.SINGLETON_DRIVER);
        if (!singletons.isEmpty() && (round.isEmpty() || random.nextBoolean())) {
            drivers = new Deck(List.of());
            drivers.left.add(singletons.get(random.nextInt(singletons.size())));
        } else {
            drivers = new Deck(round);
        }
        anytime = new Deck(template.of(CommandRole.ANYTIME));
    }

    /** Returns a command that may start beside those that are running. */
    Optional<String> next(Collection<String> running) {
        List<String> driving = running.stream()
                .filter(command -> !CommandRole.ANYTIME.includes(command))
                .toList();
        boolean hasRoom = driving.size() < parallel && driving.stream().allMatch(CommandRole.PARALLEL_DRIVER::includes);
        return drivers.takeIf(next -> driving.isEmpty() || (hasRoom && CommandRole.PARALLEL_DRIVER.includes(next)))
                .or(() -> anytime.takeIf(next -> running.size() == driving.size()));
    }
}
