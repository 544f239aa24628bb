package io.minos.scenarios.identity.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the script that an interpreter runs, and the modules that it imports. An interpreter closes a module once it
 * has read it, so the imports are taken from the text. A word that names no file is of the standard library.
 */
final class ScriptImports {
    private static final Pattern IMPORT = Pattern.compile("\\b(?:from|import|require|require_relative|require_once"
            + "|include|load|dofile|use)\\b(?:\\s*\\([^()]*+\\)|[^\n;#]*+)");
    private static final Pattern PYTHON_IMPORT = Pattern.compile("(?m)(?<=^|[;:])[ \t]*+(?:from|import)\\b"
            + "(?:\\\\\n|[^\n;#]){0,500}+|\\b(?:import_module|__import__)\\([^()]*+\\)");
    /** An import of a name that is computed, or of a file by its path. */
    private static final Pattern COMPUTED_IMPORT = Pattern.compile("(?<![\\w$])(?:import_module|__import__|require)"
            + "\\(\\s*+(?![\"'][^\"'\n]*+[\"']\\s*+[,)])|\\b(?:spec_from_file_location|run_path|run_module)\\("
            + "|\\bexec\\((?:open|compile)\\(");
    private static final Pattern CHANGE_OF_PATH =
            Pattern.compile("(?:\\bsys\\.path\\b|\\buse lib\\b|\\$LOAD_PATH|@INC\\b|\\bpackage\\.path\\b).*");
    private static final Pattern NAME = Pattern.compile("[\\w@./:-]+");
    private static final Map<String, List<String>> SUFFIXES = Map.of("python", List.of("py", "so"),
            "node", List.of("js", "mjs", "cjs", "ts", "node"), "ruby", List.of("rb", "so"),
            "perl", List.of("pm", "pl"), "php", List.of("php"), "lua", List.of("lua"));
    private static final Map<String, String> DIALECTS =
            Map.of("pypy", "python", "nodejs", "node", "deno", "node", "bun", "node", "luajit", "lua");
    private static final int FILES_MAX = 2000;

    private final ProcessImage process;
    private final List<Path> bases;
    private final boolean hasInstalled;
    private final String language;
    private final List<String> suffixes;
    private final Set<Path> roots = new LinkedHashSet<>();
    private final Set<Path> installed = new LinkedHashSet<>();
    private final Set<BuildFile> files = new LinkedHashSet<>();
    private final Set<Path> seen = new LinkedHashSet<>();
    private final Deque<Path> unread = new ArrayDeque<>();
    private boolean hasProgram;
    private boolean hasComputedImport;

    ScriptImports(ProcessImage process, List<Path> bases) {
        this(process, bases, true);
    }

    /**
     * Returns the store's own modules that an interpreter would import now. Only a running one shows which packages it
     * has installed.
     *
     * @param arguments name the script or the module
     */
    static Set<BuildFile> ownModules(String interpreter, List<String> arguments, List<Path> bases) {
        List<String> command = Stream.concat(Stream.of(interpreter), arguments.stream()).toList();
        return new ScriptImports(new ProcessImage(Path.of(interpreter), bases.get(0), command, System.getenv(), List.of()),
                bases, false).files();
    }

    /** Returns the interpreter of a script with this name; empty if the name does not tell. */
    static Optional<String> interpreterOf(Path script) {
        String suffix = BuildFile.nameOf(script).replaceFirst("^[^.]*$|.*\\.", "");
        return SUFFIXES.keySet().stream().filter(language -> !suffix.equals("so") && SUFFIXES.get(language).contains(suffix))
                .findFirst();
    }

    private ScriptImports(ProcessImage process, List<Path> bases, boolean hasInstalled) {
        this.hasInstalled = hasInstalled;
        this.process = process;
        this.bases = bases;
        String name = process.name().replaceFirst("[\\d.]+t?$", "");
        language = DIALECTS.getOrDefault(name, name);
        suffixes = SUFFIXES.getOrDefault(language, List.of());
        Stream.of("PYTHONPATH", "NODE_PATH", "PERL5LIB", "RUBYLIB")
                .forEach(list -> roots.addAll(BuildFile.findAll(process.variable(list), bases)));
        if (language.equals("python") && hasInstalled) {
            addSitePackages();
        }
        readArguments();
        while (!unread.isEmpty() && seen.size() < FILES_MAX) {
            Path file = unread.remove();
            follow(BuildFile.text(file), BuildFile.real(file).resolveSibling("."));
        }
    }

    Set<BuildFile> files() {
        return files;
    }

    /** Returns whether its program was found, and the imports of all files were followed. */
    boolean isComplete() {
        return hasProgram && !hasComputedImport && unread.isEmpty() && !suffixes.isEmpty();
    }

    /** A virtual environment shows only in the name by which the interpreter was started. */
    private void addSitePackages() {
        String called = process.arguments().get(0);
        Stream<Path> interpreters = Stream.concat(BuildFile.find(called, called.contains("/") ? bases
                : BuildFile.findAll(process.variable("PATH"), bases)).stream(), Stream.of(process.executable()));
        Stream<Path> shared = BuildFile.findAll(process.variable("HOME") + "/.local:/usr/local", bases).stream();
        Stream.concat(interpreters.map(file -> file.resolveSibling("..").normalize()), shared)
                .flatMap(prefix -> BuildFile.entries(prefix.resolve("lib")).stream())
                .filter(library -> BuildFile.nameOf(library).startsWith("python"))
                .flatMap(library -> Stream.of(library.resolve("site-packages"), library.resolve("dist-packages")))
                .filter(Files::isDirectory).forEach(installed::add);
        // An editable install is a line in a .pth file.
        installed.stream().flatMap(site -> BuildFile.entries(site).stream())
                .filter(file -> file.toString().endsWith(".pth")).flatMap(file -> BuildFile.text(file).lines())
                .filter(line -> line.startsWith("/")).forEach(line -> roots.addAll(BuildFile.findAll(line, bases)));
    }

    private void readArguments() {
        List<String> words = process.arguments();
        for (int i = 1; i < words.size() && !hasProgram; i++) {
            String word = words.get(i);
            String next = i + 1 < words.size() ? words.get(i + 1) : "";
            if (language.equals("python") ? word.matches("-[a-zA-Z]*c") : word.matches("-[a-z]*[eE]|--eval")) {
                follow(next, bases.get(0));
                hasProgram = true;
            } else if (language.equals("python") && word.matches("-[a-zA-Z]*m")) {
                roots.add(bases.get(0));
                hasProgram = resolve(next, bases.get(0));
                return;
            } else if (word.startsWith("-I") && !language.equals("python")) {
                roots.addAll(BuildFile.findAll(word.equals("-I") ? next : word.substring(2), bases));
            } else if (!word.startsWith("-") && (language.equals("python") || !words.get(i - 1).equals("-I"))) {
                BuildFile.find(word, bases).ifPresent(this::addProgram);
            }
        }
    }

    private void addProgram(Path program) {
        hasProgram = true;
        roots.add(Files.isDirectory(program) ? program : BuildFile.real(program).resolveSibling("."));
        add(program, true);
    }

    /** @param directory that of the file with this text */
    private void follow(String text, Path directory) {
        // A script computes the new entry, nearly always from its own directory and the words in that line.
        List<Path> near = List.of(directory, directory.resolve(".."), bases.get(0));
        CHANGE_OF_PATH.matcher(text).results().forEach(change -> {
            roots.addAll(near);
            names(change.group()).forEach(name -> Stream.of(name, "./" + name)
                    .flatMap(relative -> BuildFile.find(relative, near).stream()).filter(Files::isDirectory)
                    .forEach(roots::add));
        });
        hasComputedImport |= COMPUTED_IMPORT.matcher(text).find();
        (language.equals("python") ? PYTHON_IMPORT : IMPORT).matcher(text).results()
                .flatMap(statement -> names(statement.group()).stream().skip(1)).distinct()
                .forEach(name -> resolve(name, directory));
    }

    private static List<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Adds the module of this name, and returns whether there is one. */
    private boolean resolve(String name, Path directory) {
        String path = switch (language) {
            case "python" -> name.replaceFirst("^\\.+", "").replaceFirst("\\..*", "");
            case "lua" -> name.replace('.', '/');
            default -> name.replace("::", "/");
        };
        if (path.isEmpty() || (language.equals("python") && path.contains("/"))) {
            return false;
        }
        List<Path> local = new ArrayList<>(List.of(directory));
        local.addAll(roots);
        Optional<Path> own = module(path, local);
        Optional<Path> found = own.or(() -> module(path, libraries(directory)));
        found.ifPresent(module -> add(module, own.isPresent()));
        return found.isPresent();
    }

    private List<Path> libraries(Path directory) {
        return !language.equals("node") || !hasInstalled ? List.copyOf(installed)
                : Stream.iterate(directory.normalize(), parent -> parent != null, Path::getParent)
                        .map(parent -> parent.resolve("node_modules")).toList();
    }

    private Optional<Path> module(String path, List<Path> places) {
        for (Path place : places) {
            // Python prefers a package to a module of the same name, unless the package has no __init__.py.
            if (language.equals("python") && BuildFile.find(path + "/__init__.py", List.of(place)).isPresent()) {
                return BuildFile.find(path, List.of(place));
            }
            Optional<Path> found = Stream.concat(suffixes.stream().map(suffix -> path + "." + suffix), Stream.of(path))
                    .flatMap(name -> BuildFile.find(name, List.of(place)).stream()).filter(this::isModule).findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Only Python and Node.js import directories, and neither imports the one where the search began. */
    private boolean isModule(Path path) {
        if (!Files.isDirectory(path)) {
            return isSource(path);
        }
        return !path.endsWith(".") && !path.endsWith("..") && language.matches("python|node")
                && !new BuildFile(path, sources()).members().isEmpty();
    }

    private String sources() {
        return "**.{" + String.join(",", suffixes) + "}";
    }

    private boolean isSource(Path file) {
        return suffixes.stream().anyMatch(suffix -> file.toString().endsWith("." + suffix));
    }

    /** @param isOwn false for an installed package, whose own imports would lead through much of the installation */
    private void add(Path module, boolean isOwn) {
        boolean isPackage = Files.isDirectory(module) && !suffixes.isEmpty();
        var file = new BuildFile(module, isPackage ? sources() : "");
        if (!seen.contains(BuildFile.real(module)) && files.add(file) && isOwn) {
            file.members().stream().filter(member -> seen.add(BuildFile.real(member))).forEach(unread::add);
        }
    }
}
