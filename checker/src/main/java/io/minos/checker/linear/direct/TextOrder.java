package io.minos.checker.linear.direct;

import static io.minos.checker.linear.direct.Violation.before;
import static io.minos.checker.linear.direct.Violation.name;

import io.minos.checker.linear.direct.IntervalOrders.Axis;
import io.minos.checker.linear.direct.IntervalOrders.Precedence;
import io.minos.checker.model.AppendRegister.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a text if each value is written once and each text that was read consists of the values in only one way.
 *
 * <p>The texts link a put, or the empty beginning, with the appends that followed it. Such a chain and its reads are
 * consecutive in every order, so two chains must not each have an operation before one of the other. An append that no
 * text shows is followed by a put before the next read, and is therefore a chain of its own.
 */
final class TextOrder {
    /** A value that was put or appended, or without a write the empty beginning. */
    private static final class Piece {
        private final @Nullable Span<Action> write;
        private final List<Span<Action>> reads = new ArrayList<>(0);
        private @Nullable Piece previous;
        private @Nullable Piece next;
        private @Nullable Span<Action> shownBy;

        private Piece(@Nullable Span<Action> write) {
            this.write = write;
        }

        private boolean isAppended() {
            return write != null && write.action() instanceof Action.Append;
        }
    }

    /** An operation of a chain, and the piece that it wrote or that ended the text that it read. */
    private record Link(Span<Action> span, Piece piece) {
        /** Returns the operation, and the one that puts it into its chain. */
        Stream<Span<Action>> evidence() {
            return Stream.of(span, span == piece.write ? piece.shownBy : piece.write)
                    .filter(Objects::nonNull);
        }
    }

    private record Chain(List<Link> links, Link firstToReturn, Link lastInvoked, boolean isInitial) {}

    /** A way to cut the beginning of a text into pieces. */
    private record Cut(Piece last, @Nullable Cut rest, boolean ambiguous) {}

    private final Piece beginning = new Piece(null);
    private final Map<String, Piece> pieces = new LinkedHashMap<>();
    private final TreeSet<Integer> lengths = new TreeSet<>();

    private TextOrder() {}

    static Optional<List<Long>> of(List<Span<Action>> spans) throws Violation {
        TextOrder text = new TextOrder();
        if (!spans.stream().allMatch(text::acceptWrite)) return Optional.empty();
        Map<String, Piece> ends = new HashMap<>();
        for (Span<Action> span : spans) {
            if (!(span.action() instanceof Action.Get get) || span.optional()) continue;
            if (!ends.containsKey(get.seen())) {
                Cut cut = text.cut(get.seen(), span);
                if (cut.ambiguous()) return Optional.empty();
                link(cut, span);
                ends.put(get.seen(), cut.last());
            }
            ends.get(get.seen()).reads.add(span);
        }
        Axis<Chain> time = new Axis<>(
                chain -> chain.lastInvoked().span().invoked(),
                chain -> chain.isInitial()
                        ? Long.MIN_VALUE
                        : chain.firstToReturn().span().returned());
        return Optional.of(IntervalOrders.sort(text.chains(), List.of(time), TextOrder::interleaving).stream()
                .flatMap(chain -> chain.links().stream())
                .map(link -> link.span().id())
                .toList());
    }

    private boolean acceptWrite(Span<Action> span) {
        if (span.action() instanceof Action.Get) return true;
        String value = span.action() instanceof Action.Put put ? put.value() : ((Action.Append) span.action()).value();
        lengths.add(value.length());
        return !value.isEmpty() && pieces.put(value, new Piece(span)) == null;
    }

    private Cut cut(String text, Span<Action> read) throws Violation {
        TreeMap<Integer, Cut> open = new TreeMap<>(Map.of(0, new Cut(beginning, null, false)));
        while (!open.isEmpty() && open.firstKey() < text.length()) {
            int from = open.firstKey();
            Cut rest = open.remove(from);
            for (int length : lengths.headSet(text.length() - from, true)) {
                Piece piece = pieces.get(text.substring(from, from + length));
                if (piece == null || from > 0 && !piece.isAppended()) continue;
                open.merge(
                        from + length,
                        new Cut(piece, piece.isAppended() ? rest : null, rest.ambiguous()),
                        (one, other) -> new Cut(one.last(), one.rest(), true));
            }
        }
        if (open.isEmpty()) throw new Violation(name(read) + " read a text that no put and appends can make", read);
        return open.firstEntry().getValue();
    }

    private static void link(Cut whole, Span<Action> read) throws Violation {
        for (Cut cut = whole; cut != null; cut = cut.rest()) {
            Piece piece = cut.last();
            if (piece.shownBy == null) piece.shownBy = read;
            if (cut.rest() == null) return;
            Piece previous = cut.rest().last();
            Piece rival = piece.previous != null ? piece : previous.next;
            if (rival != null && piece.previous != previous) {
                Span<Action> other = Objects.requireNonNull(rival.shownBy);
                Span<Action> append = Objects.requireNonNull(piece.write);
                String readers = other == read ? name(read) : name(other) + " and " + name(read);
                throw new Violation(
                        rival == piece
                                ? readers + " read the append " + name(append) + " at two places"
                                : readers + " read different appends at the place of " + name(append),
                        read,
                        other,
                        append);
            }
            piece.previous = previous;
            previous.next = piece;
        }
    }

    private List<Chain> chains() throws Violation {
        List<Chain> chains = new ArrayList<>();
        if (beginning.shownBy != null) chains.add(chain(beginning));
        for (Piece piece : pieces.values()) {
            boolean happened = piece.shownBy != null
                    || !Objects.requireNonNull(piece.write).optional();
            if (happened && piece.previous == null) chains.add(chain(piece));
        }
        return chains;
    }

    private static Chain chain(Piece head) throws Violation {
        List<Link> links = new ArrayList<>();
        for (Piece piece = head; piece != null; piece = piece.next) {
            if (piece.write != null) links.add(new Link(piece.write, piece));
            piece.reads.sort(Comparator.comparingLong(Span::invoked));
            for (Span<Action> read : piece.reads) links.add(new Link(read, piece));
        }
        Link first = links.get(0);
        Link last = first;
        for (Link link : links) {
            if (link.span().returned() < last.span().invoked()) {
                throw new Violation(
                        before(link.span(), last.span()) + ", but the texts that were read put it later",
                        Stream.concat(last.evidence(), link.evidence()).toList());
            }
            if (link.span().returned() < first.span().returned()) first = link;
            if (link.span().invoked() > last.span().invoked()) last = link;
        }
        return new Chain(links, first, last, head.write == null);
    }

    private static Violation interleaving(List<Precedence<Chain>> cycle) {
        List<Span<Action>> culprits = cycle.stream()
                .flatMap(edge ->
                        Stream.of(edge.second().lastInvoked(), edge.first().firstToReturn()))
                .flatMap(Link::evidence)
                .sorted(Comparator.<Span<Action>>comparingLong(Span::invoked).reversed())
                .toList();
        return new Violation(
                cycle.stream()
                                .map(edge -> edge.first().isInitial()
                                        ? name(edge.first().lastInvoked().span())
                                                + " belongs to the text that the key began with"
                                        : before(
                                                edge.first().firstToReturn().span(),
                                                edge.second().lastInvoked().span()))
                                .collect(Collectors.joining(", and "))
                        + ", so a text lacks a write that came in between",
                culprits);
    }
}
