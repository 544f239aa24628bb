package io.minos.nemesis.disk.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.etcd.EtcdHelp;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.LastingKeys;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.members.MemberChange;
import io.minos.nemesis.members.Succession;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A node is killed, its files are changed, and it is started on them. What it makes of that is noted: it may refuse, end itself, or get from the others what it lacks. To heal,
 * a new member takes its place, since what the old one promised is lost.
 *
 * <p>One member's promises can be spared only while the others keep them. So its files are changed when the others have taken a write without it: then a majority that it does not
 * belong to holds all that was acknowledged. Whatever a store loses after that is the store's fault.
 *
 * <p>With {@code stays}, a node that runs on its damaged files remains a member, and only one that does not is replaced.
 */
public final class LostFiles implements Fault {
    /** Of a thousand, from the oldest on. */
    private static final int OLD_RECORDS = 600;

    private static final Parameter<Duration> BY =
            Parameters.duration("by", "5s").means("The copy that replaces the node's files is this old.");
    private static final Parameter<Long> BYTES =
            Parameters.bytes("bytes", "64").means("The file loses this many bytes at its end.");
    private static final Parameter<Optional<Long>> REMAINS = new Parameter<>(
                    "remains", "", BYTES.form(), LostFiles::remains)
            .means("This many bytes of the file are left. This parameter takes the place of `bytes`.");
    private static final int PATTERN_CHARACTERS_MAX = 200;
    private static final int CHOICES = 1 << 20;
    public static final Parameter<String> FILES = new Parameter<>(
                    "files", "", "be a pattern below the data directory, such as snap/*.snap", LostFiles::pattern)
            .means("`wipe` deletes all files that match, and the other faults damage one of them.");
    private static final Parameter<Boolean> STAYS = Parameters.flag("stays", "false")
            .means("With `true`, a node that still responds keeps its damaged files, and is not replaced.");

    public static final FaultDefinition BIT_FLIP = kind(LostFiles::flipBit, FILES, STAYS, MemberChange.LEARNER)
            .needing(HostNeed.programs("find", "od", "awk", "dd"))
            .needs(Capability.PROCESSES, Capability.FILES)
            .traits(FaultTrait.CORRUPTS_FILES)
            .drawn(Role.EXCLUSIVE.of(1.5, LEADER, FOLLOWER).ifNodeCanBeLost())
            .says(
                    "The targets restart with a flipped bit in an old log record, and are later replaced.",
                    SharedHelp.DAMAGE,
                    EtcdHelp.DAMAGED_FILES,
                    """
                    With stays: true, add the workload set. Minos then flips a bit in one of the set's recent \
                    elements, so that the final reads show whether the node serves the damaged value.
                    """,
                    SharedHelp.REPLACEMENT,
                    SharedHelp.DAMAGE_EVIDENCE);
    public static final FaultDefinition WIPE = kind(
                    (it, files) -> pattern(it.parameters()).isEmpty() ? files.wipe() : files.deleteMatching(),
                    FILES,
                    STAYS,
                    MemberChange.LEARNER)
            .needing(HostNeed.programs("find"))
            .needs(Capability.PROCESSES, Capability.FILES)
            .traits(FaultTrait.ERASES_FILES)
            .drawn(Role.EXCLUSIVE.of(2, LEADER, FOLLOWER).ifNodeCanBeLost())
            .says(
                    "The targets stop, their disks are wiped, and new members replace them.",
                    SharedHelp.DAMAGE,
                    EtcdHelp.DAMAGED_FILES,
                    SharedHelp.REPLACEMENT,
                    SharedHelp.DAMAGE_EVIDENCE);
    public static final FaultDefinition TORN_END = kind(
                    LostFiles::cut, BYTES, REMAINS, FILES, STAYS, MemberChange.LEARNER)
            .needing(HostNeed.programs("find", "od", "awk", "dd"))
            .needs(Capability.PROCESSES, Capability.FILES)
            .drawn(Role.EXCLUSIVE
                    .of(1, LEADER, FOLLOWER)
                    .with(LostFiles::drawCut)
                    .ifNodeCanBeLost())
            .says(
                    "The targets stop, their logs lose the last bytes, and new members replace them.",
                    SharedHelp.DAMAGE,
                    """
                    The parameter bytes says how much the file loses. Or give remains, which says how much of it is \
                    left, such as 1 byte.
                    """,
                    EtcdHelp.DAMAGED_FILES,
                    SharedHelp.REPLACEMENT,
                    SharedHelp.DAMAGE_EVIDENCE);
    public static final FaultDefinition ROLL_BACK = kind((it, files) -> files.rollBack(), BY, MemberChange.LEARNER)
            .needing(HostNeed.programs("find", "tar", "gzip", "cksum"))
            .needs(Capability.PROCESSES, Capability.FILES)
            .drawn(Role.EXCLUSIVE.of(0.5, LEADER, FOLLOWER).with("by", "1s").ifNodeCanBeLost())
            .says(
                    "The targets stop, their files are replaced by an older copy, and new members replace them.",
                    SharedHelp.DAMAGE,
                    """
                    The parameter by is the age of the copy.
                    """,
                    SharedHelp.REPLACEMENT,
                    SharedHelp.DAMAGE_EVIDENCE);

    /** A node that has just started may need a leader before it answers. */
    private static final Duration STAYING_ANSWERS_WITHIN = Duration.ofSeconds(5);

    private static final Duration OTHERS_WRITE_WITHIN = Duration.ofSeconds(20);

    /** What becomes of the files, in words; empty: nothing. */
    private interface Change {
        Optional<String> of(Injection it, StoppedFiles files) throws IOException;
    }

    private final Injection it;
    private final Change change;
    private final boolean ages;
    private final Capabilities cluster;
    private final Map<String, Kill> kills = new LinkedHashMap<>();
    private final Set<String> lost = new LinkedHashSet<>();

    private LostFiles(Injection it, Change change, boolean ages) {
        this.ages = ages;
        this.it = it;
        this.change = change;
        this.cluster = it.cluster();
    }

    private static FaultDefinition.Builder kind(Change change, Parameter<?>... parameters) {
        boolean ages = List.of(parameters).contains(BY);
        return FaultDefinition.breaking(Part.PROCESS, it -> new LostFiles(it, change, ages), parameters)
                .traits(FaultTrait.ENDS_PROCESS, FaultTrait.DAMAGES_FILES)
                .traitsBy(LostFiles::facts);
    }

    private static FaultFacts facts(Map<String, String> given) {
        Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
        if (!FILES.in(given).isEmpty()) traits.add(FaultTrait.DAMAGES_CHOSEN_FILES);
        if (STAYS.in(given)) traits.add(FaultTrait.LEAVES_DAMAGE);
        return new FaultFacts(traits, List.of());
    }

    private static Optional<Long> remains(Map<String, String> given) {
        if (!given.containsKey("remains")) {
            return Optional.empty();
        }
        if (given.containsKey("bytes")) {
            throw new IllegalArgumentException("bytes and remains both say where the file is cut: give only one");
        }
        return Optional.of(Parameters.bytes("remains", "1").in(given));
    }

    /** A cut near the end tears a record, and one near the start tears the file's header. */
    private static Map<String, String> drawCut(DrawRule.Choices choices) {
        String parameter = choices.oneOf("bytes", "remains");
        return Map.of(parameter, choices.scaled(1, parameter.equals("bytes") ? 4_096 : 256, ""));
    }

    private static Optional<String> cut(Injection it, StoppedFiles files) throws IOException {
        Optional<Long> remains = REMAINS.in(it.parameters());
        return remains.isPresent() ? files.cutTo(remains.get()) : files.cutEnd(BYTES.in(it.parameters()));
    }

    /** Most bytes of a log belong to values that were overwritten since, and no response shows damage to those. */
    private static Optional<String> flipBit(Injection it, StoppedFiles files) throws IOException {
        int where = it.random().nextInt(OLD_RECORDS);
        Optional<String> inKey = STAYS.in(it.parameters())
                ? files.flipBitOfKey(
                        it.cluster()
                                .find(LastingKeys.class)
                                .map(LastingKeys::newest)
                                .orElse(List.of()),
                        where)
                : Optional.empty();
        return inKey.isPresent() ? inKey : files.flipBit(where);
    }

    private static String pattern(Map<String, String> given) {
        String pattern = given.getOrDefault("files", "");
        if (given.containsKey("files")
                && (pattern.isBlank()
                        || pattern.length() > PATTERN_CHARACTERS_MAX
                        || pattern.startsWith("/")
                        || Stream.of(pattern.split("/")).anyMatch(part -> part.matches("\\.\\.?")))) {
            throw new IllegalArgumentException("files must be a pattern below the data directory, such as"
                    + " snap/*.snap, of at most " + PATTERN_CHARACTERS_MAX + " characters, not: " + pattern);
        }
        return pattern;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        for (String node : it.targets()) {
            Kill kill = new Kill(cluster, List.of(node));
            kills.put(node, kill);
            if (ages) {
                age(node, kill);
            }
            kill.inject(one -> Stream.of(one)
                    .filter(against -> against.weight() == Evidence.Weight.AGAINST)
                    .forEach(seen));
            if (canSpare(node)) {
                damage(node, seen);
            } else {
                seen.accept(
                        Evidence.against(
                                "files",
                                node
                                        + "'s files stay as they are: the others accept no write without it, so they may lack its entries"));
            }
            start(node, kill, seen);
        }
    }

    /** What is saved is whole, since the node does not run meanwhile. */
    private void age(String node, Kill kill) throws IOException {
        kill.inject(ignored -> {});
        cluster.get(DataFiles.class).files(node).save();
        kill.heal(ignored -> {});
        Deadline.pause(BY.in(it.parameters()).toMillis());
    }

    /** Whether the others take a write without it. They may have to elect a leader first. */
    private boolean canSpare(String node) {
        List<String> others = cluster.names().stream()
                .filter(other -> !other.equals(node) && cluster.pid(other).isPresent())
                .toList();
        return others.size() > cluster.names().size() / 2
                && Deadline.await(OTHERS_WRITE_WITHIN, () -> others.stream().anyMatch(cluster.writes()::takesWrites));
    }

    private void damage(String node, Consumer<Evidence> seen) throws IOException {
        lost.add(node);
        String pattern = pattern(it.parameters());
        StoppedFiles files = cluster.get(DataFiles.class).files(node);
        Optional<String> changed = change.of(
                it,
                pattern.isEmpty() ? files : files.matching(pattern, it.random().nextInt(CHOICES)));
        if (changed.isEmpty()) {
            lost.remove(node);
        }
        seen.accept(changed.map(what -> Evidence.proof("files", node + ": " + what))
                .orElseGet(() -> Evidence.against("files", node + " has no files that this fault could change")));
    }

    private void start(String node, Kill kill, Consumer<Evidence> seen) throws IOException {
        try {
            kill.restart(lost.contains(node), seen);
        } catch (IOException e) {
            if (!lost.contains(node)) {
                throw e;
            }
            it.network().refuseClients(node);
            seen.accept(Evidence.note("start-refused", e.getMessage()));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(kills.entrySet(), node -> heal(node.getKey(), node.getValue(), seen));
    }

    private void heal(String node, Kill kill, Consumer<Evidence> seen) throws IOException {
        if (lost.contains(node)
                && STAYS.in(it.parameters())
                && cluster.pid(node).isPresent()
                && cluster.nodes().answers(node, STAYING_ANSWERS_WITHIN)) {
            Kill.acceptClients(it.network(), node);
            lost.remove(node);
            seen.accept(Evidence.note("damage-stays", node + " stays a member, with its damaged files")
                    .stating(EvidenceFacts.of(EvidenceKind.DAMAGE_STAYS, node)));
        } else if (lost.contains(node)) {
            seen.accept(Evidence.note(
                    "process",
                    node
                            + (cluster.pid(node).isPresent()
                                    ? " runs on what is left"
                                    : " does not run on what is left")));
            Succession succession = new Succession(cluster);
            succession.leave(node);
            succession.join(node, MemberChange.LEARNER.in(it.parameters()));
            lost.remove(node);
            seen.accept(Evidence.note("members", node + " was replaced"));
        } else {
            kill.heal(seen);
        }
    }
}
