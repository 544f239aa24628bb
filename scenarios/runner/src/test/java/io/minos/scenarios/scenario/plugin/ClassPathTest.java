package io.minos.scenarios.scenario.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** The user's jar has another version of one of Minos's libraries, and a store that throws. */
class ClassPathTest {
    private static final String SERVICE = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

    @TempDir
    static Path directory;

    @BeforeAll
    static void build() throws IOException {
        Path classes = directory.resolve("classes");
        run(
                "javac",
                "-proc:none",
                "-d",
                classes.toString(),
                write("Logger.java", "package org.slf4j; public interface Logger {}"),
                write("Provider.java", "package org.slf4j.spi; interface SLF4JServiceProvider {}"),
                write("JsonNode.java", "package com.fasterxml.jackson.databind; class JsonNode {}"),
                write("Broken.java", """
                        package mine;
                        import io.minos.scenarios.store.*;
                        import java.util.*;
                        public class Broken extends SimpleStore<String> {
                            public List<String> command(NodePlace node, Map<String, String> flags) {
                                return javaCommand(Broken.class, Integer.parseInt(flags.get("size")));
                            }
                            public String connect(java.net.InetSocketAddress address) { return ""; }
                        }"""));
        write("classes/" + SERVICE, "mine.Provider");
        run("jar", "cf", directory.resolve("mine.jar").toString(), "-C", classes.toString(), ".");
    }

    private static String write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void each_side_has_its_own_libraries_except_jackson() throws Exception {
        try (var added = new ClassPath(directory + "/*")) {
            ClassLoader minos = Thread.currentThread().getContextClassLoader();
            ClassLoader users = Stores.program("mine.Broken").getClass().getClassLoader();

            assertThat(minos.loadClass("org.slf4j.Logger")).isSameAs(Logger.class);
            assertThat(users.loadClass("org.slf4j.Logger")).isNotSameAs(Logger.class);
            assertThat(minos.resources(SERVICE))
                    .isNotEmpty()
                    .allMatch(file -> file.getPath().contains("logback"));
            assertThat(users.resources(SERVICE)).singleElement().asString().contains("mine.jar");
            assertThat(users.loadClass(JsonNode.class.getName())).isSameAs(JsonNode.class);
            assertThatThrownBy(() -> users.loadClass("ch.qos.logback.classic.Logger"))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void a_copy_of_the_same_protobuf_is_shared() throws Exception {
        URL jar = ByteString.class.getProtectionDomain().getCodeSource().getLocation();
        try (var users = new UserClassLoader(new URL[] {jar}, getClass().getClassLoader())) {
            assertThat(users.loadClass(ByteString.class.getName())).isSameAs(ByteString.class);
        }
    }

    @Test
    void nodes_and_repeated_runs_get_the_users_class_path() throws IOException {
        try (var added = new ClassPath(directory + "/*")) {
            assertThat(Stores.program("mine.Broken").command(null, Map.of("size", "1")))
                    .endsWith("-cp", directory + "/mine.jar", "mine.Broken", "1");
            assertThat(new RunPlanner(new RunEnvironment() {}, RunOptions.NONE).command("smoke", 1))
                    .contains("--classpath '" + directory + "/*'");
        }
    }

    @Test
    void an_exception_of_the_store_is_not_blamed_on_minos() throws IOException {
        try (var added = new ClassPath(directory + "/*")) {
            Throwable thrown =
                    catchThrowable(() -> Stores.program("mine.Broken").command(null, Map.of("size", "x")));

            assertThat(FailureLog.complaint(FailureLog.written(thrown, directory)))
                    .startsWith("mine.Broken.command threw java.lang.NumberFormatException")
                    .contains("; details in ");
        }
    }
}
