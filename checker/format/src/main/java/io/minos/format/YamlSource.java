package io.minos.format;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses YAML within limits, and says where a mistake is. */
public final class YamlSource {
    public static final int DEPTH_MAX = 50;
    public static final int VALUES_MAX = 100_000;
    private final String file;
    private final Function<String, RuntimeException> failure;
    private final String text;

    private YamlSource(String file, String yaml, Function<String, RuntimeException> failure) {
        this.failure = failure;
        this.file = file;
        this.text = yaml.replace("\r\n", "\n").replace('\r', '\n');
    }

    /**
     * Returns the text's one document, in which an alias is the node of its anchor; empty if it has no content.
     *
     * @param failure makes the exception for a text that is not YAML, or exceeds a limit
     */
    public static Optional<Node> parse(String file, String yaml, Function<String, RuntimeException> failure) {
        return new YamlSource(file, yaml, failure).document();
    }

    /** Returns {@code line 5, column 12}. */
    public static String place(Mark mark) {
        return "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1);
    }

    private Optional<Node> document() {
        Events events = new Events();
        try {
            Composer composer = new Composer(events, new Resolver(), options());
            List<Node> documents = new ArrayList<>();
            while (composer.checkNode()) {
                Node document = composer.getNode();
                if (!document.getTag().equals(Tag.NULL)) {
                    documents.add(document);
                }
            }
            if (documents.size() > 1) {
                throw refusal(
                        documents.get(1).getStartMark(), "a second YAML document begins; a file may have only one");
            }
            return documents.stream().findFirst();
        } catch (MarkedYAMLException e) {
            throw notYaml(e);
        } catch (ReaderException e) {
            throw failure.apply(file + " line " + lineOf(text.indexOf(e.getCodePoint()))
                    + ": is not YAML: it has the control character U+%04X".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            throw failure.apply(file + ": is not YAML: " + e.getMessage());
        }
    }

    /** {@link Events} has the limits, because it can say where they are exceeded. */
    private static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        options.setNestingDepthLimit(Integer.MAX_VALUE);
        return options;
    }

    private RuntimeException notYaml(MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        String line = text.lines().skip(mark.getLine()).findFirst().orElse("");
        String why;
        if (line.substring(0, line.length() - line.stripLeading().length()).contains("\t")
                || e.getProblem().contains("(TAB)")) {
            why = "the line has a tab where YAML allows only spaces";
        } else if (e.getProblem().startsWith("found undefined alias")) {
            // The word is not repeated: it may be a password that begins with a star.
            why = "no &anchor of this name comes before the *alias; put the value in quotes if it is a text";
        } else if (e.getProblem().startsWith("found unknown escape character")) {
            why = "a text in double quotes has an unknown escape; put patterns in single quotes";
        } else {
            why = (e.getContext() == null ? "" : e.getContext() + ", ")
                    + e.getProblem().strip();
        }
        return refusal(mark, "is not YAML: " + why);
    }

    private long lineOf(int offset) {
        return text.chars().limit(Math.max(0, offset)).filter(c -> c == '\n').count() + 1;
    }

    private RuntimeException refusal(Mark mark, String why) {
        return failure.apply(file + " " + place(mark) + ": " + why);
    }

    /** The parser's events, within the limits. */
    private final class Events implements Parser {
        private final Parser parser = new ParserImpl(new StreamReader(new StringReader(text)), options());
        private int depth;
        private int values;

        @Override
        public boolean checkEvent(Event.ID choice) {
            return parser.checkEvent(choice);
        }

        @Override
        public Event peekEvent() {
            return parser.peekEvent();
        }

        @Override
        public Event getEvent() {
            Event event = parser.getEvent();
            if (event.is(Event.ID.MappingEnd) || event.is(Event.ID.SequenceEnd)) {
                depth--;
                return event;
            }
            if ((event.is(Event.ID.MappingStart) || event.is(Event.ID.SequenceStart)) && ++depth > DEPTH_MAX) {
                throw refusal(event.getStartMark(), "is nested more than " + DEPTH_MAX + " levels deep");
            }
            if (++values > VALUES_MAX) {
                throw refusal(event.getStartMark(), "has more than " + VALUES_MAX + " values");
            }
            return event;
        }
    }
}
