package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Event;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Says which changes of a field make one particular true history impossible. */
interface MutationRules {
    /** Returns what is walked of a response: a record or a JSON value. The result is empty if the response is not judged. */
    Optional<Object> body(Event response, Operation operation);

    /** Returns only mutations that no correct store could have produced. When in doubt, it returns none. */
    List<HistoryMutation> mutations(FieldSite site, RandomGenerator random);
}
