package ci.queue;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@code -Dtest}, as Surefire has it: {@code ATest,BTest#one_*+another}. A star stands for any text. */
record TestNames(String list) {
    static final TestNames ALL = new TestNames("*");

    boolean hasClass(String name) {
        return entries(name).findAny().isPresent();
    }

    boolean hasMethod(String className, String method) {
        return entries(className)
                .anyMatch(entry ->
                        entry.length == 1 || Stream.of(entry[1].split("\\+")).anyMatch(glob -> matches(glob, method)));
    }

    private Stream<String[]> entries(String className) {
        String simple = className.substring(className.lastIndexOf('.') + 1);
        return Stream.of(list.split(","))
                .map(entry -> entry.split("#", 2))
                .filter(entry -> matches(entry[0], simple) || matches(entry[0], className));
    }

    private static boolean matches(String glob, String name) {
        return name.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q"));
    }
}
