package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.os.Sha256;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what takes the place of each mount, so that a run starts without data and writes to nothing of the user's. */
final class IsolatedMounts {
    enum Kind {
        EMPTY_VOLUME,
        COPY,
        READ_ONLY,
        UNCHANGED,
        VOLUME_IN_MEMORY
    }

    /**
     * @param source a path of this machine, or the name of a volume of the run
     * @param declared the mount in the user's file, or a missing node
     */
    record Mount(Kind kind, String source, String target, JsonNode declared) {
        boolean isWritable() {
            return !declared.path("read_only").asBoolean();
        }

        boolean isWithin(Mount other) {
            return !equals(other) && Path.of(target).startsWith(other.target);
        }
    }

    private static final int SOCKET_DEPTH_MAX = 3;

    private final ComposeModel model;
    private final Function<ComposeService, List<String>> imageVolumes;
    private final Map<String, List<Mount>> byService = new LinkedHashMap<>();
    /** Services that share a directory also share what replaces it. */
    private final Map<String, Kind> writableSources = new TreeMap<>();

    /** @param imageVolumes returns the paths that a service's image declares as volumes */
    IsolatedMounts(ComposeModel model, Function<ComposeService, List<String>> imageVolumes) {
        this.model = model;
        this.imageVolumes = imageVolumes;
        model.services()
                .values()
                .forEach(service -> service.bindMounts()
                        .filter(mount -> !mount.path("read_only").asBoolean())
                        .forEach(mount -> writableSources.merge(
                                ComposeService.text(mount.path("source")),
                                kindOf(mount, imageVolumes.apply(service)),
                                BinaryOperator.minBy(Comparator.naturalOrder()))));
        for (ComposeService service : model.services().values()) {
            List<Mount> mounts = new ArrayList<>();
            service.definition().path("volumes").forEach(mount -> mounts.add(replacing(service, mount)));
            List<String> inMemory = ComposeService.texts(service.definition().path("tmpfs"));
            for (String path : imageVolumes.apply(service)) {
                if (Stream.concat(mounts.stream().map(Mount::target), inMemory.stream())
                        .noneMatch(target -> Path.of(target.split(":", 2)[0]).equals(Path.of(path)))) {
                    mounts.add(volume(service.name() + path, path, ContainerEngine.JSON.missingNode()));
                }
            }
            mounts.forEach(mount -> requireMountPoint(mount, mounts));
            byService.put(service.name(), mounts);
        }
        List<String> targets = all().map(Mount::target).distinct().toList();
        Stream.concat(model.section().data().stream(), model.section().copied().stream())
                .filter(path -> !targets.contains(path))
                .findFirst()
                .ifPresent(path -> {
                    throw model.section()
                            .refusal("cluster.compose names the path " + path
                                    + ", and the containers have mounts only at " + targets);
                });
    }

    /** The engine would have to create a missing mount point in the user's directory. */
    private void requireMountPoint(Mount inner, List<Mount> mounts) {
        mounts.stream()
                .filter(inner::isWithin)
                .max(Comparator.comparing(Mount::target))
                .filter(outer -> outer.kind() == Kind.READ_ONLY)
                .ifPresent(outer -> {
                    Path point = Path.of(outer.source())
                            .resolve(Path.of(outer.target()).relativize(Path.of(inner.target())));
                    if (Files.notExists(point)) {
                        throw model.section()
                                .refusal("the mount at " + inner.target() + " needs " + point + "; create it, or list "
                                        + outer.target() + " under cluster.compose.copied");
                    }
                });
    }

    private Kind kindOf(JsonNode mount, List<String> imageVolumes) {
        var source = new File(ComposeService.text(mount.path("source")));
        String target = ComposeService.text(mount.path("target"));
        if (source.isFile() || (source.isDirectory() && model.section().copied().contains(target))) {
            return Kind.COPY;
        }
        String[] entries = source.list((directory, name) -> !name.matches("\\.(git)?keep|\\.gitignore"));
        if (!source.exists()
                || (entries != null && entries.length == 0)
                || model.section().data().contains(target)) {
            return Kind.EMPTY_VOLUME;
        } else if (imageVolumes.stream().noneMatch(Path.of(target)::startsWith)) {
            return Kind.READ_ONLY;
        }
        // Images declare volumes for certificates and settings too. Only a server makes its directory unreadable.
        boolean isData = entries == null
                || (isUsualForData(target)
                        && imageVolumes.stream().map(Path::of).anyMatch(Path.of(target)::equals));
        return isData ? Kind.EMPTY_VOLUME : Kind.COPY;
    }

    /** Returns whether stores usually keep their data at this path of a container. */
    static boolean isUsualForData(String target) {
        return target.matches("(?=[\\w/.-]+$)(.*data.*|/var/lib/.*|/bitnami.*)");
    }

    /** Returns whether it is the copy of a directory that the scenario does not list, and that may have data. */
    private boolean isCopiedByDefault(Mount mount) {
        return mount.kind() == Kind.COPY
                && mount.isWritable()
                && new File(mount.source()).isDirectory()
                && !model.section().copied().contains(mount.target());
    }

    private boolean isOfOneMember(Mount mount) {
        return model.section().members().values().stream()
                        .flatMap(member -> of(member).stream())
                        .filter(other -> other.source().equals(mount.source()))
                        .count()
                == 1;
    }

    private Mount replacing(ComposeService service, JsonNode mount) {
        String source = ComposeService.text(mount.path("source"));
        String target = ComposeService.text(mount.path("target"));
        // A volume in memory ends with its last container, and a store on it must not pass for durable.
        if (volumeOf(mount).at("/driver_opts/type").asText().equals("tmpfs")) {
            return new Mount(
                    Kind.VOLUME_IN_MEMORY, volume(source, target, mount).source(), target, mount);
        }
        Kind kind = switch (mount.path("type").asText()) {
            case "tmpfs", "image" -> Kind.UNCHANGED;
            case "bind" ->
                writableSources.getOrDefault(source, new File(source).exists() ? Kind.READ_ONLY : Kind.EMPTY_VOLUME);
            default -> Kind.EMPTY_VOLUME;
        };
        if (kind == Kind.READ_ONLY) {
            socketsIn(new File(source), SOCKET_DEPTH_MAX).findFirst().ifPresent(socket -> {
                throw model.section()
                        .refusal(service.declared() + " could reach beyond the run through " + socket
                                + "; mount a volume at " + target + " in a second file, or remove the socket");
            });
        }
        return kind == Kind.EMPTY_VOLUME
                ? volume(source.isEmpty() ? service.name() + target : source, target, mount)
                : new Mount(kind, source, target, mount);
    }

    /** A socket or a pipe takes requests also through a read-only mount. Git's own serves no data. */
    private static Stream<File> socketsIn(File directory, int depth) {
        File[] entries = depth == 0 || directory.getName().equals(".git") ? null : directory.listFiles();
        return Stream.ofNullable(entries)
                .flatMap(Stream::of)
                .filter(entry -> !entry.isFile() && entry.exists() && !Files.isSymbolicLink(entry.toPath()))
                .flatMap(entry -> entry.isDirectory() ? socketsIn(entry, depth - 1) : Stream.of(entry));
    }

    private static Mount volume(String identity, String target, JsonNode declared) {
        return new Mount(Kind.EMPTY_VOLUME, "v" + Sha256.ofText(identity).substring(0, 10), target, declared);
    }

    private Stream<Mount> all() {
        return byService.values().stream().flatMap(List::stream);
    }

    List<Mount> of(String service) {
        return byService.get(service);
    }

    /**
     * Returns the volumes with the service's data: those that the scenario names, or else its only one, or else its
     * several if the image declares them all. No guarantee covers a fault that hits only some of them.
     */
    List<Mount> data(String service) {
        List<Mount> own = of(service).stream()
                .filter(mount -> mount.kind() == Kind.EMPTY_VOLUME && mount.isWritable() && isOfOneMember(mount))
                .toList();
        List<Mount> named = of(service).stream()
                .filter(mount -> model.section().data().contains(mount.target()))
                .toList();
        if (!named.isEmpty()) {
            // A directory that nodes share is listed there only to be emptied, but one in memory is their data.
            return named.stream().allMatch(mount -> mount.kind() == Kind.EMPTY_VOLUME)
                    ? named.stream().filter(own::contains).toList()
                    : List.of();
        } else if (of(service).stream().anyMatch(mount -> isCopiedByDefault(mount) && isOfOneMember(mount))) {
            return List.of();
        }
        Set<Path> ofImage = imageVolumes.apply(model.services().get(service)).stream()
                .map(Path::of)
                .collect(Collectors.toSet());
        return own.size() == 1
                        || own.stream()
                                .map(mount -> Path.of(mount.target()))
                                .collect(Collectors.toSet())
                                .equals(ofImage)
                ? own
                : List.of();
    }

    /**
     * Returns where a data volume is below the node's data directory. The only one is that directory, and several have
     * the paths that they have in the container.
     */
    Path within(Path directory, String service, Mount volume) {
        return data(service).size() == 1
                ? directory
                : directory.resolve(Path.of("/").relativize(Path.of(volume.target())));
    }

    /** Returns why no disk of Minos's can hold the service's data, as {@code needs …}. */
    Optional<String> missingForDisk(String service, boolean isStateless) {
        if (data(service).isEmpty() && !isStateless) {
            return Optional.of("needs the volumes, not in memory, with all data of " + service
                    + "; cluster.compose.data can name them, and cluster.stateless says that only backends keep data");
        }
        return data(service).stream()
                .flatMap(volume -> missingForDisk(service, volume).stream())
                .findFirst();
    }

    private Optional<String> missingForDisk(String service, Mount data) {
        if (data.declared().path("volume").has("subpath")) {
            return Optional.of("needs the whole volume of " + service + ", and not a subpath");
        }
        return of(service).stream()
                .filter(mount -> mount.isWithin(data))
                .findFirst()
                .map(mount -> "needs a volume without further mounts inside, and " + service + " has one at "
                        + mount.target())
                .or(() -> model.unlistedServers()
                        .filter(other -> of(other).stream()
                                .anyMatch(mount ->
                                        mount.isWritable() && mount.source().equals(data.source())))
                        .findFirst()
                        .map(other -> "needs a volume that only " + service + " writes to; list " + other
                                + " under cluster.compose.without"));
    }

    /** Returns a sentence for each change that the user may not expect. */
    List<String> remarks() {
        return Stream.of(
                        remark(
                                mount -> mount.kind() == Kind.VOLUME_IN_MEMORY,
                                "The volumes at %s are in memory, and are emptied when their last container ends."),
                        remark(
                                mount -> (mount.kind() == Kind.EMPTY_VOLUME
                                                && volumeOf(mount.declared()).has("driver_opts"))
                                        || !volumeOf(mount.declared())
                                                .path("driver")
                                                .asText("local")
                                                .equals("local"),
                                "Plain volumes on disk replace those at %s, so their drivers and options are not tested."),
                        remark(
                                mount -> mount.kind() == Kind.EMPTY_VOLUME && isForeign(mount.declared()),
                                "Empty volumes replace the bind mounts and external volumes at %s."),
                        remark(
                                this::isCopiedByDefault,
                                "Private copies replace the bind mounts at %s;"
                                        + " if one has a store's data, list it under cluster.compose.data."),
                        remark(
                                mount -> mount.kind() == Kind.READ_ONLY && mount.isWritable(),
                                "The bind mounts at %s are"
                                        + " read-only; if a service writes to one, list it under cluster.compose.data or copied."))
                .flatMap(Function.identity())
                .toList();
    }

    private boolean isForeign(JsonNode mount) {
        return mount.path("type").asText().equals("bind")
                || volumeOf(mount).path("external").asBoolean();
    }

    private JsonNode volumeOf(JsonNode mount) {
        return model.root().path("volumes").path(mount.path("source").asText());
    }

    private Stream<String> remark(Predicate<Mount> applies, String sentence) {
        return Stream.of(all().filter(applies).map(Mount::target).distinct().collect(Collectors.joining(", ")))
                .filter(targets -> !targets.isEmpty())
                .map(sentence::formatted);
    }
}
