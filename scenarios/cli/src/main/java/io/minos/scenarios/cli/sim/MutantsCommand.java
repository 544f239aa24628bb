package io.minos.scenarios.cli.sim;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.Swarm;
import io.minos.scenarios.sim.search.MutantSearch;
import io.minos.scenarios.sim.search.MutantSearch.KnownBug;
import io.minos.scenarios.sim.search.SearchResult;
import io.minos.scenarios.sim.search.SeedSearch;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "mutants",
        description = {
            "Tests whether the simulator catches planted bugs.",
            "It plants each known bug (mutant) in the reference node in turn, and runs seeds until a check catches it."
        },
        footer = {
            "  minos sim mutants                            # every planted bug",
            "  minos sim mutants quorum-is-half",
            "  minos --mutant quorum-is-half sim --seed 2   # see the report for this bug",
            "  minos --mutant quorum-is-half run            # plant it in three real nodes",
            "",
            "Exit codes: 0 all bugs were caught, 1 a bug was missed, 254 usage error,",
            "  255 harness error."
        })
final class MutantsCommand extends Subcommand {
    private static final double NANOS = 1e9;

    @Parameters(arity = "0..*", paramLabel = "MUTANT",
            description = "Bugs to plant (default: all except those that are set aside).")
    private List<String> ids = List.of();

    @Option(names = "--list", description = "List the bugs without running them.")
    private boolean list;

    @Option(names = "--set-aside", description = "Use the bugs that are set aside instead.")
    private boolean setAside;

    @Option(names = "--seeds", defaultValue = "1..1000", paramLabel = "A..B",
            description = "Range of seeds to try for each bug, until it is caught (default: ${DEFAULT-VALUE}).")
    private String seeds;

    @Option(names = "--jobs", paramLabel = "J",
            description = "Number of seeds to run in parallel (default: the number of cores).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Override
    public Integer call() throws Exception {
        PrintWriter terminal = terminal();
        List<KnownBug> knownBugs = knownBugs();
        if (list) {
            knownBugs.forEach(knownBug -> terminal.println(String.format(Locale.ROOT, "%-36s %s", knownBug.id(), knownBug.bug())));
            return 0;
        }
        if (jobs < 1) {
            throw new ScenarioException("--jobs must be positive, not " + jobs);
        }
        SeedRange range = SeedRange.parse(seeds);
        terminal.println("SEEDS=" + range);
        terminal.println(String.format(Locale.ROOT, "%-36s %8s %9s  %s", "mutant", "seed", "seconds", "caught by"));
        var hunt = new MutantSearch(new SeedSearch.Plan(range.first(), range.last(), jobs, true), Swarm::draw, SimulatedRun::play);
        int caught = 0;
        for (KnownBug knownBug : knownBugs) {
            long start = System.nanoTime();
            MutantSearch.Outcome outcome = hunt.search(knownBug);
            if (outcome.caught().isEmpty() && outcome.tally().firstFailure().isPresent()) {
                throw new IllegalStateException(knownBug.id() + ": " + FailureLog.line(outcome.tally().firstFailure().get().cause()));
            }
            terminal.println(line(outcome, System.nanoTime() - start));
            caught += outcome.caught().isPresent() ? 1 : 0;
        }
        terminal.println(caught + " of " + knownBugs.size() + " caught");
        return (caught == knownBugs.size() ? Verdict.VALID : Verdict.INVALID).exitCode();
    }

    private List<KnownBug> knownBugs() {
        if (ids.isEmpty()) {
            return setAside ? MutantSearch.setAside() : MutantSearch.catalogue();
        }
        List<KnownBug> catalogue = Stream.concat(MutantSearch.catalogue().stream(), MutantSearch.setAside().stream())
                .toList();
        for (String id : ids) {
            if (catalogue.stream().noneMatch(knownBug -> knownBug.id().equals(id))) {
                throw new ScenarioException("there is no mutant \"" + id + "\"; --list names them");
            }
        }
        return catalogue.stream().filter(knownBug -> ids.contains(knownBug.id())).toList();
    }

    private static String line(MutantSearch.Outcome outcome, long nanos) {
        Optional<SearchResult.Found> caught = outcome.caught();
        return String.format(Locale.ROOT, "%-36s %8s %9.1f  %s", outcome.knownBug().id(), caught.map(found -> Long.toString(found.seed())).orElse("-"), nanos / NANOS,
                caught.map(found -> found.violation().promise()).orElse("NOT CAUGHT by " + outcome.tally().seeds() + " seeds"));
    }
}
