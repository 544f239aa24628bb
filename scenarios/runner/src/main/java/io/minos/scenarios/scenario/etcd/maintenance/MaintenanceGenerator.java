package io.minos.scenarios.scenario.etcd.maintenance;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Asks what an operator and a monitor ask while a cluster is under load: hashes, the status, alarms and members. It
 * also adds a learner that never starts, updates it, tries to promote it and removes it. Its one key gives it revisions
 * to compare hashes at; requests go to the members in turn, so several requests for one revision reach several members.
 *
 * @param changeMembers whether it changes the membership at all
 * @param updateLearners whether it also changes the learner's URL
 * @param serial how many requests it has made, apart from reads
 * @param lastNanos when it made the last of them
 */
public record MaintenanceGenerator(
        String key,
        boolean changeMembers,
        boolean updateLearners,
        Hashes hashes,
        Membership membership,
        long serial,
        long lastNanos)
        implements Generator {

    /** A hash reads the whole store, so at a high rate most of the workload's share goes to reads of its key. */
    private static final long PAUSE_NANOS = 30_000_000;

    private static final int HASHES_PER_REVISION = 6;
    private static final int REVISIONS_BACK_MAX = 300;
    private static final long FAR_FUTURE = 1L << 40;

    /** @param left how often the hash at the revision is still to be requested */
    record Hashes(long newest, long revision, int left) {}

    /** @param changing whether a change is under way */
    record Membership(List<MemberAttributes> listed, boolean changing) {}

    public static MaintenanceGenerator of(String prefix, boolean changeMembers, boolean updateLearners) {
        return new MaintenanceGenerator(
                prefix + "key",
                changeMembers,
                updateLearners,
                new Hashes(0, 0, 0),
                new Membership(List.of(), false),
                0,
                0);
    }

    @Override
    public Step next(RandomGenerator random) {
        return next(random, lastNanos + PAUSE_NANOS);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        if (serial > 0 && nowNanos - lastNanos < PAUSE_NANOS) {
            return new Step(new Action.Read(key), this);
        }
        return new MaintenanceGenerator(key, changeMembers, updateLearners, hashes, membership, serial + 1, nowNanos)
                .draw(random);
    }

    private Step draw(RandomGenerator random) {
        int percent = random.nextInt(100);
        if (hashes.left() > 0) {
            return hash(hashes.revision(), hashes.left());
        } else if (hashes.newest() == 0 || percent < 8) {
            return new Step(new Action.Write(key, "v" + serial), this);
        } else if (percent < 12) {
            return hash(Math.max(1, hashes.newest() - random.nextInt(REVISIONS_BACK_MAX)), HASHES_PER_REVISION);
        } else if (percent < 16) {
            return hash(random.nextInt(4) == 0 ? FAR_FUTURE : 0, 1);
        } else if (percent < 24) {
            return new Step(new Action.Read(key), this);
        } else if (percent < 34) {
            return new Step(new Administration.Alarms(), this);
        } else if (percent < 54) {
            return new Step(new Administration.MemberList(), this);
        } else if (percent < 74
                && changeMembers
                && !membership.changing()
                && !membership.listed().isEmpty()) {
            return new Step(change(random), with(hashes, new Membership(membership.listed(), true)));
        }
        return new Step(new MaintenanceAction.Status(), this);
    }

    private Step hash(long revision, int times) {
        return new Step(
                new MaintenanceAction.HashKv(revision),
                with(new Hashes(hashes.newest(), revision, times - 1), membership));
    }

    /** The list may be old, so the cluster refuses some of these changes. */
    private Operation change(RandomGenerator random) {
        Optional<String> learner = membership.listed().stream()
                .filter(MemberAttributes::neverStarts)
                .map(MemberAttributes::id)
                .findFirst();
        String url = MemberAttributes.unreachableUrl(serial);
        int kind = random.nextInt(4);
        if (learner.isEmpty() && kind == 0) {
            MemberAttributes member =
                    membership.listed().get(random.nextInt(membership.listed().size()));
            return Operation.request(new MaintenanceAction.MemberUpdate(member.id(), member.peerUrls()));
        } else if (learner.isEmpty()) {
            return new Operation.Administration.MemberAdd(url, true);
        } else if (kind == 0 && updateLearners) {
            return Operation.request(new MaintenanceAction.MemberUpdate(learner.get(), url));
        }
        return Operation.request(
                kind == 1
                        ? new Administration.MemberPromote(learner.get())
                        : new Administration.MemberRemove(learner.get()));
    }

    @Override
    public boolean claims(Operation operation) {
        return operation.asked() instanceof Administration;
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        Action request = operation.asked();
        if (request instanceof Administration.MemberAdd || request instanceof Administration.MemberRemove) {
            return with(hashes, new Membership(List.of(), false));
        } else if (request instanceof Administration.MemberPromote
                || request instanceof MaintenanceAction.MemberUpdate) {
            return with(hashes, new Membership(membership.listed(), false));
        }
        return outcome.success().map(this::answered).orElse(this);
    }

    private MaintenanceGenerator answered(Answer answer) {
        if (answer.told() instanceof Administration.MemberList list && list.attributes() != null) {
            return with(hashes, new Membership(list.attributes(), membership.changing()));
        } else if (answer.told() instanceof Action.Write) {
            long revision = answer.facts().revision();
            return with(
                    hashes.left() > 0
                            ? new Hashes(revision, hashes.revision(), hashes.left())
                            : new Hashes(revision, revision, HASHES_PER_REVISION),
                    membership);
        }
        return this;
    }

    private MaintenanceGenerator with(Hashes nextHashes, Membership nextMembership) {
        return new MaintenanceGenerator(
                key, changeMembers, updateLearners, nextHashes, nextMembership, serial, lastNanos);
    }
}
