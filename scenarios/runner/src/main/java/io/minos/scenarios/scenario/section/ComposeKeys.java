package io.minos.scenarios.scenario.section;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;
import java.util.Map;

/** Declares the keys of {@code cluster.compose}. */
public final class ComposeKeys {
    public static final Section<Mapping> SECTION = Section.of("compose");
    public static final Key<List<String>> FILE = SECTION.key(
                    "file",
                    Types.oneOrList(Types.TEXT.described("path", Map.of())),
                    "This is the Compose file, to which Minos adds"
                            + " `compose.override.yaml` as Compose does. A list names exactly the files to merge.")
            .required();
    public static final Key<List<String>> NODES = SECTION.key(
                    "nodes",
                    Types.list(Types.TEXT),
                    "Clients connect to"
                            + " these services, which faults and reports call `n1`, `n2` and so on. Name the replicas of a service"
                            + " `api` as `api-1` and `api-2`.")
            .orElse(List.of(), "required");
    public static final Key<List<String>> BACKENDS = list(
            "backends",
            "These services get faults but no clients. Faults and reports call them `b1`, `b2` and so on, up to `b9`.");
    public static final Key<String> CLIENT = SECTION.key(
                    "client",
                    Types.TEXT,
                    "This selects the"
                            + " [clients](compose.md#clients): a built-in store's name, a database's URL or a Java class.")
            .orElse("", "`cluster.adapter`");
    public static final Key<List<Integer>> PORT = SECTION.key(
                    "port",
                    Types.oneOrList(Types.integer(1, 0xffff).checkedLater().described("integer", Map.of())),
                    "The nodes listen for clients on this port inside their containers. A list has one port for each"
                            + " node.")
            .orElse(List.of(), "the service's only port, or the store's usual one")
            .needsValue();
    public static final Key<String> USER = SECTION.key(
                    "user", Types.TEXT, "Clients log in to a database as this user, if `client` is a database's URL.")
            .orElse("");
    public static final Key<String> PASSWORD_VARIABLE = SECTION.key(
                    "passwordVariable",
                    Types.TEXT,
                    "This environment" + " variable of the first node holds the password of `user`.")
            .orElse("", "your own `MINOS_PASSWORD`");
    public static final Key<Map<String, String>> VARIABLES = SECTION.key(
                    "variables",
                    Types.TEXTS.check(
                            all -> all.keySet().stream().allMatch(name -> name.matches("[A-Za-z_]\\w*")),
                            "must have names of letters, digits and underscores"),
                    "These values replace `${NAME}` in the Compose file.")
            .orElse(Map.of());
    public static final Key<List<String>> PROFILES = list("profiles", "Minos enables these Compose profiles.");
    public static final Key<List<String>> WITHOUT = list(
            "without",
            "Minos does not start these services. A service"
                    + " that is not under `nodes`, `backends` or `without` runs, gets no faults, and may end with status 0.");
    public static final Key<List<String>> DATA = list(
            "data",
            "These paths in the containers hold the store's data. A"
                    + " [bind mount](compose.md#what-a-run-changes) there becomes an empty volume, and disk faults hit the"
                    + " volumes there.");
    public static final Key<List<String>> COPIED = list(
            "copied",
            "A directory that is bind-mounted at one of these"
                    + " paths in a container is copied for each run, so that the container can write to it.");
    public static final Key<Boolean> OUTBOUND = SECTION.key(
                    "outbound",
                    Types.BOOLEAN,
                    "Set this to let containers"
                            + " connect to addresses outside the stack, for example to install packages. Your own machine stays closed"
                            + " to them, because your own copy of the stack may be running there.")
            .orElse(false);
    public static final Key<List<PlacedText>> REACHABLE = SECTION.key(
                    "reachable",
                    Types.list(PlacedText.type("text")),
                    "Containers may connect to these addresses even without `outbound`. An entry is an IPv4 address, or"
                            + " `host.docker.internal` for your machine. It opens all ports, unless it ends in one such as `:3128`.")
            .orElse(List.of());

    private ComposeKeys() {}

    private static Key<List<String>> list(String name, String meaning) {
        return SECTION.key(name, Types.list(Types.TEXT), meaning).orElse(List.of());
    }
}
