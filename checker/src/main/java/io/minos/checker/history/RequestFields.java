package io.minos.checker.history;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compares the arguments of a request with those that its response repeats. */
public final class RequestFields {
    private RequestFields() {}

    /** Returns the name of the first argument that differs, as the history's JSON calls it. */
    public static Optional<String> difference(Action request, Action response) {
        if (request.getClass() != response.getClass()) return Optional.of("f");
        if (request instanceof Action.Other) return Optional.empty();
        if (request instanceof Action.Txn txn && response instanceof Action.Txn answer) {
            boolean guardsHold = txn.guards().isEmpty() || !Boolean.FALSE.equals(answer.succeeded());
            if (!sameParts(txn.branch(guardsHold), answer.micros())) return Optional.of("ops");
        }
        Form form = Form.of(request.getClass());
        Object[] requested = form.values(request);
        Object[] answered = form.values(response);
        boolean serverChoosesId = request instanceof LeaseAction.Grant grant && grant.lease() == 0;
        for (int i = 0; i < requested.length; i++) {
            Form.Part part = form.parts()[i];
            boolean compared = request instanceof Action.Txn && part.field().equals("ops");
            if (part.answer() || compared || serverChoosesId && part.field().equals("lease")) continue;
            if (!Objects.equals(requested[i], answered[i])) return Optional.of(part.field());
        }
        return Optional.empty();
    }

    private static boolean sameParts(List<Action.Micro> requested, List<Action.Micro> answered) {
        if (requested.size() != answered.size()) return false;
        for (int i = 0; i < requested.size(); i++) {
            Action.Micro one = requested.get(i);
            Action.Micro other = answered.get(i);
            boolean same = one instanceof Action.Micro.Read
                    ? other instanceof Action.Micro.Read && one.key().equals(other.key())
                    : one.equals(other);
            if (!same) return false;
        }
        return true;
    }
}
