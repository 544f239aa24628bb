package io.minos.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncompatibilitiesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public void f(int x) {}                | ''                                      | A#f(int): method removed
            public void f() {}                     | void f() {}                             | A#f(): method removed
            public static class B {}               | ''                                      | A$B: class removed
            public static int n;                   | ''                                      | A#n: field removed
            public record R(int x) {}              | public record R(int x, int y) {}        | A$R(int): constructor removed
            public void f() {}                     | public void f() throws Exception {}     | now throws checked exception
            public java.util.List<Long> n;         | public java.util.List<String> n;        | A#n: field generics changed
            public interface I {}                  | public interface I { void f(); }        | A$I#f()V: abstract method added
            public interface I {} interface J {}   | public interface I extends J {} interface J { void f(); } | A$I#f()V: abstract
            public interface I {} | public sealed interface I {} record R() implements I {}  | A$I: class now sealed
            """)
    void a_breaking_change_is_reported(String released, String current, String line) throws IOException {
        assertThat(compare(released, current)).anySatisfy(found -> assertThat(found).contains(line));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            void f() {}                      | public void g() {}
            static class B { public static class C {} } | ''
            public interface I { void f(); } | public interface I { default void f() {} default void g() {} }
            public interface I { void f(); } | public interface I extends J {} public interface J { void f(); }
            public @interface N {}           | public @interface N { boolean b() default false; }
            public sealed interface I {} enum E implements I {} | public sealed interface I { int ordinal(); } enum E implements I {}
            """)
    void a_compatible_change_is_not_reported(String released, String current) throws IOException {
        assertThat(compare(released, current)).isEmpty();
    }

    @Test
    void an_internal_supertype_may_move_but_must_keep_its_methods() throws IOException {
        Path released = inheriting("old", "public void f() {}");

        assertThat(Incompatibilities.between(released, inheriting("moved", "public void f() {}"), List.of())).isEmpty();
        assertThat(Incompatibilities.between(released, inheriting("emptied", ""), List.of()))
                .containsExactly("A#f: inherited method removed");
    }

    private Path inheriting(String name, String members) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(name + "/" + name + "/internal"));
        Files.writeString(folder.resolve("B.java"), "package " + name + ".internal; public class B { " + members + " }");
        return compiled(name, "public class A extends " + name + ".internal.B {}");
    }

    private List<String> compare(String released, String current) throws IOException {
        return Incompatibilities.between(signatures("released", released), signatures("current", current), List.of());
    }

    private Path signatures(String name, String members) throws IOException {
        return compiled(name, "public class A { " + members + " }");
    }

    private Path compiled(String name, String text) throws IOException {
        Path classes = Files.createDirectories(directory.resolve(name));
        Path source = Files.writeString(classes.resolve("A.java"), text);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null,
                "-proc:none", "-cp", classes.toString(), source.toString())).isZero();
        return Files.write(directory.resolve(name + ".jar"), Signatures.of(List.of(classes)));
    }
}
