<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.minos</groupId>
  <artifactId>minos</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Minos</name>
  <description>Judges distributed key-value stores.</description>
  <licenses><license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license></licenses>

  <modules>
    <module>checker/verifier</module>
    <module>checker/format</module>
    <module>checker</module>
    <module>client</module>
    <module>nemesis</module>
    <module>node/core</module>
    <module>node/sim</module>
    <module>node/server</module>
    <module>node/mutants</module>
    <module>reports</module>
    <module>scenarios/store-api</module>
    <module>scenarios/stores</module>
    <module>scenarios/runner</module>
    <module>scenarios/sim</module>
    <module>scenarios/cli</module>
    <module>scenarios/bench</module>
    <module>scenarios</module>
    <module>scenarios/distribution</module>
    <module>scenarios/junit</module>
    <module>scenarios/distribution/archives</module>
    <module>.ci/queue</module>
    <!-- last, because it reads the classes of all others -->
    <module>.ci/lint</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <jetty.version>12.1.16</jetty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <grpc.version>1.86.0</grpc.version>
    <!-- for jetcd in the tests; gRPC has a shaded copy -->
    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>2.23.1</jackson.version>
    <!-- the client of Kubernetes uses Jackson 3 -->
    <jackson3.version>3.3.1</jackson3.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <chronicle.version>2026.4</chronicle.version>
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <fabric8.version>8.0.0</fabric8.version>
    <junit.version>5.14.5</junit.version>
    <!-- what Chronicle Queue needs of the JVM, and what keeps it quiet; `minos` passes the same -->
    <chronicle.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-exports=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED -Dchronicle.analytics.disable=true -Dchronicle.announcer.disable=true -Dchronicle.disk.monitor.disable=true</chronicle.flags>
    <!-- No test JVM lives long enough for the optimizing compiler to pay: it would take nearly half of their processor time.
         Without that compiler the code cache has only 48 MiB, and the JVM keeps discarding compiled code.
         The JVMs outnumber the processors, so a collector with threads would only spin. Verifying the bytecode of javac finds nothing.
         A small metaspace costs a full collection each time it grows.
         Huge pages save a tenth of the processor time in a virtual machine. Only Linux has that option. -->
    <test.flags>-Xms400m -Xmx2g -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages ${chronicle.flags}</test.flags>
    <!-- Maven runs the plain tests, or those that -Dtest names. -->
    <excludedGroups>programs,builds,long</excludedGroups>
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <skipTests>false</skipTests>
    <clojure.skip>${skipTests}</clojure.skip>
    <lint.skip>false</lint.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.minos</groupId><artifactId>format</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>verifier</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>node-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>node-sim</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>node-mutants</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>store-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-sim</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.minos</groupId><artifactId>scenarios-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson3.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId><version>${chronicle.version}</version>
        <exclusions>
          <exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion>
          <exclusion><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></exclusion>
          <exclusion><groupId>net.java.dev.jna</groupId><artifactId>jna-platform</artifactId></exclusion>
          <!-- native calls that only its own syncing would make; ours goes through FileChannel, and start is 0.15 s faster -->
          <exclusion><groupId>com.github.jnr</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>at.favre.lib</groupId><artifactId>bcrypt</artifactId><version>0.10.2</version></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>com.kohlschutter.junixsocket</groupId><artifactId>junixsocket-core</artifactId><version>2.11.1</version><type>pom</type></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-bom</artifactId><version>1.10.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.carrotsearch</groupId><artifactId>hppc</artifactId><version>0.13.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-descriptive</artifactId><version>1.2</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId><version>1.3</version></dependency>
      <!-- Two libraries bring each of these along, in different versions. -->
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-numbers-bom</artifactId><version>1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.1.1</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>${fabric8.version}</version>
        <!-- the JDK's HTTP client stands in for Vert.x -->
        <exclusions>
          <exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion>
          <exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx-5</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><version>${fabric8.version}</version></dependency>
      <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>2.27.0</version>
        <!-- only NKeys need it, and its classes would clash with those of bcprov-jdk18on -->
        <exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>8.0.2</version>
        <exclusions>
          <!-- a pool, JSON documents, tokens of identity providers: nothing that one connection needs -->
          <exclusion><groupId>org.json</groupId><artifactId>json</artifactId></exclusion>
          <exclusion><groupId>redis.clients.authentication</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version>
        <exclusions>
          <exclusion><groupId>org.apache.yetus</groupId><artifactId>audience-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>eu.rekawek.toxiproxy</groupId><artifactId>toxiproxy-java</artifactId><version>2.1.11</version></dependency>
      <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId><version>1.31.0</version>
        <!-- its jar has a relocated copy -->
        <exclusions><exclusion><groupId>org.ow2.asm</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.6.260</version></dependency>
      <!-- Later versions print a message into the output of the tests. -->
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.9.3</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.7</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions><execution><goals><goal>enforce</goal></goals><configuration><rules>
          <requireJavaVersion><version>[25,)</version><message>Minos needs JDK 25 or newer.</message></requireJavaVersion>
          <requireMavenVersion><version>[3.10,)</version><message>Minos needs Maven 3.10 or newer.</message></requireMavenVersion>
        </rules></configuration></execution></executions>
      </plugin>
      <!-- Lints new source files: here their style, and in .ci/lint for bugs. The launcher's build ends before this phase. -->
      <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions>
          <execution><id>lint-style</id><inherited>false</inherited><phase>verify</phase><goals><goal>run</goal></goals><configuration><skip>${lint.skip}</skip><target>
            <ant antfile="${project.basedir}/.ci/lint/lint.xml" target="style" inheritAll="false" inheritRefs="true"/>
          </target></configuration></execution>
          <execution><id>format</id><inherited>false</inherited><goals><goal>run</goal></goals><configuration><target>
            <ant antfile="${project.basedir}/.ci/lint/lint.xml" target="format" inheritAll="false" inheritRefs="true"/>
          </target></configuration></execution>
        </executions>
        <dependencies>
          <dependency><groupId>com.palantir.javaformat</groupId><artifactId>palantir-java-format</artifactId><version>2.103.0</version></dependency>
          <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>14.6.0</version></dependency>
        </dependencies>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <!-- Linking string concatenation by invokedynamic would take a tenth of a short command.
               The switches that protoc generates fall through. -->
          <configuration><parameters>true</parameters><compilerArgs><arg>-XDstringConcat=inline</arg><arg>-Xlint:all,-processing,-serial,-try,-classfile,-fallthrough</arg></compilerArgs></configuration></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${test.flags}</argLine>
            <forkCount>2</forkCount>
            <!-- No test may use the Knossos that a developer has installed. Some need file names beyond ASCII. -->
            <environmentVariables><MINOS_KNOSSOS>off</MINOS_KNOSSOS><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
            <trimStackTrace>true</trimStackTrace>
          </configuration></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <!-- `./minos install` calls the first, and a release both -->
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <doclint>none</doclint><quiet>true</quiet><notimestamp>true</notimestamp>
            <detectOfflineLinks>false</detectOfflineLinks><use>false</use>
            <!-- What protoc makes: hundreds of classes, and nothing to read. Internal packages stay, because
                 the javadoc of JDK 17 crashes on a reference to a type within a record of an excluded package. -->
            <excludePackageNames>io.minos.etcd.api</excludePackageNames>
            <additionalJOptions><additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption><additionalJOption>-J-XX:+UseSerialGC</additionalJOption></additionalJOptions>
          </configuration></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version>
          <configuration><protoc>${protobuf.version}</protoc></configuration>
          <executions><execution><goals><goal>generate</goal></goals></execution></executions></plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- For `./minos release`: each jar gets its sources and its Javadoc, and no test is compiled. -->
    <profile>
      <id>release</id>
      <properties><skipTests>true</skipTests></properties>
      <build><plugins>
        <plugin><artifactId>maven-compiler-plugin</artifactId>
          <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId>
          <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId>
          <executions><execution><goals><goal>jar</goal></goals></execution></executions></plugin>
      </plugins></build>
    </profile>
    <profile><id>named-tests</id><activation><property><name>test</name></property></activation><properties><excludedGroups/></properties></profile>
    <!-- For `./minos test`, which runs the tests itself. -->
    <profile>
      <id>queue</id>
      <properties><clojure.skip>false</clojure.skip></properties>
      <build><plugins>
        <plugin><artifactId>maven-dependency-plugin</artifactId>
          <executions><execution><id>queue</id><phase>process-test-classes</phase><goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/test.classpath</outputFile></configuration></execution></executions></plugin>
      </plugins></build>
    </profile>
  </profiles>
</project>
