package io.minos.client;

import io.minos.etcd.api.StatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/** The members' answers to one round of questions about who leads. */
public final class LeaderPoll {
    private final CompletableFuture<Optional<StatusResponse>> result = new CompletableFuture<>();
    private final List<StatusResponse> answers = new ArrayList<>();
    private final int members;
    private final LongPredicate isKnown;
    private int missing;
    private int leaderless;

    /** @param isKnown whether there is a node with this id */
    public LeaderPoll(int members, int asked, LongPredicate isKnown) {
        this.members = members;
        this.isKnown = isKnown;
        missing = asked;
        if (asked == 0) {
            result.complete(Optional.empty());
        }
    }

    /** One of those asked has answered, or has not. */
    public synchronized void answered(Optional<StatusResponse> answer) {
        missing--;
        leaderless += answer.filter(status -> status.getLeader() == 0).isPresent() ? 1 : 0;
        if (leaderless > members / 2) {
            result.complete(Optional.empty()); // whoever still says that he leads has no majority
        }
        answer.filter(status -> status.getLeader() != 0 && isKnown.test(status.getLeader()))
                .ifPresent(status -> {
                    answers.add(status);
                    if (answers.stream().filter(other -> agree(other, status)).count() > members / 2) {
                        result.complete(Optional.of(status));
                    }
                });
        if (missing == 0) {
            result.complete(answers.stream().max(Comparator.comparingLong(StatusResponse::getRaftTerm)));
        }
    }

    private static boolean agree(StatusResponse one, StatusResponse other) {
        return one.getLeader() == other.getLeader() && one.getRaftTerm() == other.getRaftTerm();
    }

    /** Waits for it. */
    public Optional<StatusResponse> result() {
        return result.join();
    }
}
