package io.minos.scenarios.identity.internal;

import io.minos.reports.runs.internal.SystemPrograms;
import io.minos.scenarios.files.Sha256;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The code that a start command names, directly or through shell scripts. A running node cannot show this: a wrapper
 * has replaced itself by then, and the node does not say which program the same name would find tomorrow.
 */
final class NamedCode {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s;&|<>()`=:,@]+");
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#.*$");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
    private static final Pattern CODE = Pattern.compile(".*\\.(sh|bash|py|pyz|[cm]?js|ts|rb|pl|lua|php|jar|java|so)");
    private static final Pattern SHEBANG = Pattern.compile("#!\\s*(?:\\S*/env\\s+(?:-\\S+\\s+)*)?(?:\\S*/)?(\\S+)");
    private static final Pattern SYSTEM = Pattern.compile("(/usr)?/(s?bin|lib\\w*)/.*|/(dev|proc|sys)/.*");
    private static final int FILES_MAX = 200;

    private final BuildSource source;
    private final List<Path> searchPath;
    private final Set<BuildFile> files = new LinkedHashSet<>();
    private final Set<BuildFile> testClassPath = new LinkedHashSet<>();
    private final Set<String> directories = new TreeSet<>();
    private final Set<String> links = new TreeSet<>();
    private final Set<Path> scripts = new LinkedHashSet<>();
    private boolean startsInterpreter;

    NamedCode(BuildSource source) {
        this.source = source;
        searchPath = BuildFile.findAll(System.getenv().getOrDefault("PATH", ""), List.of(source.directory()));
        for (List<String> command : source.commands()) {
            boolean isWrapped = !command.isEmpty() && wraps(command.get(0).replaceFirst(".*/", ""));
            for (int i = 0; i < command.size(); i++) {
                scan(command.get(i), List.of(source.directory()), i == 0 || isWrapped);
            }
        }
        source.ownDeclared().forEach(file -> scanScript(file.path()));
    }

    /** Returns the directories of the shell scripts, which may read any file beside them. */
    List<ProgramDirectory> scriptDirectories() {
        return scripts.stream().map(script -> script.resolveSibling("."))
                .filter(each -> !ProgramDirectory.isShared(each))
                .map(each -> new ProgramDirectory(each, ProgramDirectory.Scope.AROUND)).toList();
    }

    /** Returns, by the name of each of the {@link #files}, the directory in which it lies without symbolic links. */
    Map<String, Path> places() {
        Map<String, Path> places = new TreeMap<>();
        files.forEach(file -> places.putIfAbsent(file.name(),
                file.pattern().isEmpty() ? BuildFile.real(file.path()).resolveSibling("") : BuildFile.real(file.path())));
        return places;
    }

    /** Returns the programs, scripts, jars and configuration files. Some of them may be declared too. */
    Set<BuildFile> files() {
        return files;
    }

    /** Returns the class path of JUnit tests, of which only a part is the store's. */
    Set<BuildFile> testClassPath() {
        return testClassPath;
    }

    /** Returns the directories and modules, by their real paths relative to the build's home. */
    Set<String> directories() {
        return directories;
    }

    /** Returns a digest of the commands, and of where the links to directories in them lead. */
    String commandSha256() {
        return Sha256.ofText(source.commands() + " " + links);
    }

    boolean isShellScript(BuildFile file) {
        return scripts.contains(BuildFile.real(file.path()));
    }

    boolean startsInterpreter() {
        return startsInterpreter;
    }

    static boolean isOfSystem(Path path) {
        return SYSTEM.matcher(path.toString()).matches();
    }

    /** Returns the name of the interpreter in a script's first line; an empty text if it has none. */
    private static String interpreter(String script) {
        Matcher shebang = SHEBANG.matcher(script);
        return shebang.lookingAt() ? shebang.group(1) : "";
    }

    private static boolean wraps(String program) {
        return SystemPrograms.includes(program) && !SystemPrograms.isInterpreter(program);
    }

    private void scanScript(Path file) {
        String text = BuildFile.text(file);
        boolean isShell = SystemPrograms.isShell(interpreter(text)) || file.toString().endsWith(".sh");
        if (isShell && scripts.add(BuildFile.real(file))) {
            scan(COMMENT.matcher(text).replaceAll(" "),
                    List.of(file.resolveSibling("."), source.directory(), BuildFile.real(file).resolveSibling(".")),
                    true);
        }
    }

    /** @param mayBeCommand whether a word of the text may be looked up on the PATH */
    private void scan(String text, List<Path> places, boolean mayBeCommand) {
        List<Path> bases = new ArrayList<>(places);
        String before = "";
        for (String quoted : SEPARATORS.splitAsStream(text).toList()) {
            String word = expanded(quoted.replaceAll("[\"']", ""));
            if (files.size() < FILES_MAX && !word.isEmpty()) {
                Optional<Path> found = locate(word, bases, before.equals("-m"));
                found.ifPresent(this::add);
                if (before.equals("cd")) {
                    found.ifPresent(directory -> bases.add(0, directory));
                }
                if (mayBeCommand && !word.contains("/")) {
                    addFromPath(word, before.equals("exec"));
                }
                addWildcard(word, bases);
            }
            startsInterpreter |= !word.equals("node") && SystemPrograms.isInterpreter(word.replaceFirst(".*/", ""));
            before = word;
        }
    }

    private static String expanded(String word) {
        return VARIABLE.matcher(word).replaceAll(variable -> Matcher.quoteReplacement(
                variable.group(1).equals("PWD") ? "." : System.getenv().getOrDefault(variable.group(1), "")));
    }

    /** What remains of {@code $(dirname "$0")/kv} or {@code $HERE/kv} begins with a slash, and is relative. */
    private static Optional<Path> locate(String word, List<Path> bases, boolean isModule) {
        String module = word.replace('.', '/');
        List<String> names = isModule ? List.of(module, module + ".py")
                : word.startsWith("/") ? List.of("." + word, word) : List.of(word);
        return names.stream().flatMap(name -> BuildFile.find(name, bases).stream()).findFirst();
    }

    /** Any word may also be the name of one of the system's programs, which therefore counts only after exec. */
    private void addFromPath(String word, boolean isExecuted) {
        searchPath.stream().flatMap(directory -> BuildFile.find(word, List.of(directory)).stream())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst()
                .filter(file -> isExecuted || !isOfSystem(file)).ifPresent(this::add);
    }

    private void addWildcard(String word, List<Path> bases) {
        if (word.endsWith("/*.jar") || word.endsWith("/*")) {
            locate(word.substring(0, word.lastIndexOf('/')), bases, false)
                    .map(directory -> new BuildFile(directory, JavaCommand.JARS))
                    .filter(jars -> Files.isDirectory(jars.path()) && !jars.members().isEmpty()).ifPresent(files::add);
        }
    }

    private void add(Path path) {
        if (Files.isDirectory(path)) {
            String name = BuildFile.real(source.home()).relativize(BuildFile.real(path)).toString();
            directories.add(name);
            if (Files.isSymbolicLink(path)) {
                links.add(name);
            }
        } else if (new BuildFile(path).listsTestClassPath()) {
            testClassPath.addAll(JavaCommand.listedBy(path, source.directory()));
        } else if (Files.isRegularFile(path) && !source.isSystemProgram(path) && isCode(path)
                && files.add(new BuildFile(path))) {
            scanScript(path);
        }
    }

    /** Some file systems mark every file as executable, including logs and configuration. */
    private static boolean isCode(Path file) {
        return CODE.matcher(file.toString()).matches() || FileKind.of(file) == FileKind.CONFIGURATION
                || (Files.isExecutable(file) && !SystemPrograms.isConfiguration(BuildFile.nameOf(file)));
    }
}
