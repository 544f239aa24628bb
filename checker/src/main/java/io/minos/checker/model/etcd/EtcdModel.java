package io.minos.checker.model.etcd;

import io.minos.checker.model.Footprint;
import io.minos.checker.model.Footprint.Fact;
import io.minos.checker.model.Model;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The whole of etcd as one object: every answer tells how many changes came before, by its revision, so that nothing is judged
 * apart, and a change of unknown outcome is never left out.
 */
public final class EtcdModel implements Model<Store, EtcdModel.Action> {
    private static final String WHOLE = "etcd";

    /**
     * @param answer null: not known
     * @param byValues whether the answer has no revisions, and is compared without
     * @param partial whether the answer has only the fields of a {@link PartialAnswers partial one}
     * @param revisions without an answer, those that the request can have made if it had any effect; null: any
     */
    public record Action(Request request, @Nullable Answer answer, boolean byValues, boolean partial, @Nullable Set<Long> revisions) {
        public Action(Request request, @Nullable Answer answer, boolean byValues, boolean partial) {
            this(request, answer, byValues, partial, null);
        }

        public Action(Request request, @Nullable Answer answer, boolean byValues) {
            this(request, answer, byValues, false);
        }

        public Action(Request request, @Nullable Answer answer) {
            this(request, answer, false);
        }

        boolean pure() {
            return request.readsOnly() || answer instanceof Answer.Refused;
        }
    }

    @Override
    public Store initial() {
        return Store.empty();
    }

    /** What ends etcd is never answered, and when its outcome is unknown, changed nothing. */
    @Override
    public @Nullable Store step(Store state, Action action) {
        if (action.revisions() != null && !action.revisions().contains(state.revision() + 1)) return null;
        Optional<Etcd.Step> step = Etcd.step(state, action.request());
        if (action.answer() == null) return step.map(Etcd.Step::after).orElse(state);
        if (step.isEmpty()) return null;
        Answer answer = action.byValues() ? step.get().answer().withoutRevisions() : step.get().answer();
        boolean fits = action.partial() ? PartialAnswers.fits(action.answer(), answer) : answer.equals(action.answer());
        return fits ? step.get().after() : null;
    }

    @Override
    public Footprint footprint(Action action) {
        List<Fact> produces = action.pure() ? List.of() : List.of(new Fact(WHOLE, "changed"));
        return new Footprint(produces, List.of(), action.answer() == null ? List.of() : List.of(WHOLE));
    }

    @Override
    public @Nullable Action unanswered(Action action) {
        return action.pure() ? null : new Action(action.request(), null);
    }

    @Override
    public UnaryOperator<Action> alike(Collection<Action> all) {
        Looks looks = Looks.of(all.stream().map(Action::request).toList());
        return action -> action.answer() == null ? new Action(looks.alike(action.request()), null, action.byValues(), false, action.revisions()) : action;
    }

    @Override
    public Action withoutRevisions(Action action) {
        return new Action(action.request(), action.answer() == null ? null : action.answer().withoutRevisions(), true, action.partial());
    }

    @Override
    public String describe(Store state) {
        return "etcd is at " + state;
    }

    @Override
    public String describeAction(Action action) {
        return Words.of(action.request()) + (action.answer() == null ? "" : " → " + Words.of(action.answer()));
    }
}
