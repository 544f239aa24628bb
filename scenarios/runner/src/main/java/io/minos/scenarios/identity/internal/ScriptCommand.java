package io.minos.scenarios.identity.internal;

import io.minos.scenarios.identity.internal.ProgramDirectory.Scope;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the script of an interpreter, and the directories of its modules, by its command line and environment. */
final class ScriptCommand {
    private static final Pattern KNOWN =
            Pattern.compile("(python|pypy|node|nodejs|deno|bun|ruby|perl|php|lua|luajit)[\\d.]*t?");
    private static final Pattern EDITABLE = Pattern.compile("\"(file://[^\"]+)\"");

    private final ProcessImage process;
    private final List<Path> bases;
    private final boolean isPython;
    private final List<Path> sites = new ArrayList<>();
    private final Set<BuildFile> files = new LinkedHashSet<>();
    private final Set<ProgramDirectory> directories = new LinkedHashSet<>();
    private boolean isCovered;

    ScriptCommand(ProcessImage process, List<Path> bases) {
        this.process = process;
        this.bases = bases;
        isPython = process.name().startsWith("py");
        if (isPython) {
            addSitePackages();
        }
        readArguments();
    }

    /** Returns its script, or the installed module that it runs. */
    Set<BuildFile> files() {
        return files;
    }

    Set<ProgramDirectory> directories() {
        return directories;
    }

    /** Returns whether its program was found, and lies in a directory that can be hashed as a whole. */
    boolean isCovered() {
        return isCovered && KNOWN.matcher(process.name()).matches();
    }

    private void readArguments() {
        List<String> words = process.arguments();
        for (int i = 1; i < words.size() && files.isEmpty(); i++) {
            String word = words.get(i);
            if (word.matches(isPython ? "-[a-zA-Z]*c" : "-[a-z]*[eE]|--eval")) {
                addPlace(bases.get(0));
                return;
            } else if (isPython && word.matches("-[a-zA-Z]*m") && i + 1 < words.size()) {
                addModule(words.get(i + 1).replaceFirst("\\..*", ""));
                return;
            } else if (!word.startsWith("-") && (isPython || !words.get(i - 1).equals("-I"))) {
                BuildFile.find(word, bases).or(() -> BuildFile.find(word + ".js", bases)).ifPresent(this::addScript);
                if (!files.isEmpty() && words.get(i - 1).matches("-r|--require|--import|--(experimental-)?loader")) {
                    files.clear(); // It is loaded before the script, which follows.
                }
            }
        }
    }

    private void addScript(Path script) {
        if (Files.isDirectory(script)) {
            files.add(new BuildFile(script, "{__main__.py,index.js,package.json}"));
            addPlace(script);
        } else {
            files.add(new BuildFile(script));
            addPlace(BuildFile.real(script).resolveSibling("."));
        }
    }

    private void addModule(String name) {
        List<Path> places = new ArrayList<>(List.of(bases.get(0)));
        places.addAll(BuildFile.findAll(process.variable("PYTHONPATH"), bases));
        directories.stream().filter(each -> each.scope() == Scope.WHOLE).forEach(each -> places.add(each.path()));
        places.addAll(sites);
        for (Path place : places) {
            Optional<Path> module = BuildFile.find(name, List.of(place)).filter(Files::isDirectory)
                    .or(() -> BuildFile.find(name + ".py", List.of(place)));
            if (module.isPresent()) {
                files.add(new BuildFile(module.get(), Files.isDirectory(module.get()) ? "**.{py,so}" : ""));
                if (sites.contains(place)) {
                    isCovered = true;
                } else {
                    addPlace(place);
                }
                return;
            }
        }
    }

    /** A script in {@code bin} has its modules in a directory beside that, or among the installed packages. */
    private void addPlace(Path directory) {
        Path place = directory.normalize();
        Path above = place.resolve("..").normalize();
        if (!place.endsWith("bin")) {
            directories.addAll(ProgramDirectory.withCheckout(place));
            isCovered = !ProgramDirectory.isShared(place);
        } else if (sites.stream()
                .anyMatch(site -> BuildFile.real(site).startsWith(above) && !above.equals(site.getRoot()))) {
            isCovered = true;
        } else if (!ProgramDirectory.isShared(above)) {
            directories.addAll(ProgramDirectory.withCheckout(above));
            isCovered = true;
        }
        if (!isPython) {
            ProgramDirectory.ancestors(place).map(parent -> parent.resolve("node_modules")).filter(Files::isDirectory)
                    .filter(modules -> process.name().matches("node.*|deno|bun"))
                    .forEach(modules -> directories.add(new ProgramDirectory(modules, Scope.PACKAGES)));
        }
    }

    /** A virtual environment shows only in the name by which the interpreter was started. */
    private void addSitePackages() {
        String called = process.arguments().get(0);
        Optional<Path> environment = BuildFile.find(called, called.contains("/") ? bases
                        : BuildFile.findAll(process.variable("PATH"), bases))
                .map(file -> file.resolveSibling("..").normalize())
                .filter(prefix -> Files.exists(prefix.resolve("pyvenv.cfg")));
        environment.ifPresent(prefix -> addSites(prefix, Scope.PACKAGES));
        if (environment.isEmpty()
                || BuildFile.text(environment.get().resolve("pyvenv.cfg")).contains("packages = true")) {
            Path prefix = process.executable().resolveSibling("..").normalize();
            addSites(prefix.equals(Path.of("/usr")) ? prefix.resolve("local") : prefix, Scope.INSTALLED);
            BuildFile.find(process.variable("HOME") + "/.local", bases)
                    .ifPresent(own -> addSites(own, Scope.INSTALLED));
        }
    }

    private void addSites(Path prefix, Scope scope) {
        List<Path> found = BuildFile.entries(prefix.resolve("lib")).stream()
                .filter(library -> BuildFile.nameOf(library).matches("(python|pypy)[\\d.]+t?"))
                .flatMap(library -> Stream.of(library.resolve("site-packages"), library.resolve("dist-packages")))
                .filter(Files::isDirectory).toList();
        for (Path site : found) {
            sites.add(site);
            directories.add(new ProgramDirectory(site, scope));
            BuildFile.entries(site).stream().flatMap(ScriptCommand::editable).filter(Files::isDirectory)
                    .forEach(project -> directories.addAll(ProgramDirectory.withCheckout(project)));
        }
    }

    /** An editable install leaves its code where it is, and says where in a .pth file or as PEP 610 describes. */
    private static Stream<Path> editable(Path installed) {
        if (installed.toString().endsWith(".pth")) {
            return BuildFile.text(installed).lines().filter(line -> line.startsWith("/")).map(Path::of);
        }
        String origin = BuildFile.text(installed.resolve("direct_url.json"));
        return !origin.matches("(?s).*\"editable\":\\s*true.*") ? Stream.empty()
                : EDITABLE.matcher(origin).results().map(url -> Path.of(URI.create(url.group(1)).getPath()));
    }
}
