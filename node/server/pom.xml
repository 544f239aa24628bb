<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node</artifactId>
  <name>Minos reference node</name>
  <description>The reference node: its core behind a log on disk and etcd's API.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>node-core</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-client</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-proxy</artifactId></dependency>
    <!-- etcd's unix:// URLs -->
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-unixdomain-server</artifactId></dependency>
    <!-- passwords, signed tokens and their keys -->
    <dependency><groupId>at.favre.lib</groupId><artifactId>bcrypt</artifactId></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
    <!-- PEM files, the certificates of the auto-tls flags, keys of tokens -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <!-- datagrams to systemd: the JDK has none of that kind of socket -->
    <dependency><groupId>com.kohlschutter.junixsocket</groupId><artifactId>junixsocket-core</artifactId><type>pom</type></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- for the rules of all rooms: ArchitectureTest -->
    <dependency><groupId>io.minos</groupId><artifactId>node-sim</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId><scope>test</scope></dependency>
    <!-- its model of etcd, which predicts every answer: EtcdModelTest -->
    <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><scope>test</scope></dependency>
    <!-- a client nobody here wrote; it runs with the node's gRPC and protobuf, see JetcdTest -->
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>**/version.txt</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>**/version.txt</exclude></excludes></resource>
    </resources>
    <plugins>
    <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId>
      <configuration>
        <importPaths><importPath>${project.basedir}/../../client/src/main/proto</importPath></importPaths>
        <plugins><plugin kind="binary-maven"><groupId>io.grpc</groupId><artifactId>protoc-gen-grpc-java</artifactId><version>${grpc.version}</version><options>@generated=omit</options></plugin></plugins>
      </configuration>
      <executions>
        <!-- etcd's services; their messages are the core's -->
        <execution><id>services</id><goals><goal>generate</goal></goals><configuration>
          <javaEnabled>false</javaEnabled>
          <sourceDirectories><sourceDirectory>${project.basedir}/../../client/src/main/proto</sourceDirectory></sourceDirectories>
          <outputDirectory>${project.build.directory}/generated-sources/services</outputDirectory>
        </configuration></execution>
      </executions></plugin>
    <plugin><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
        <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration></execution></executions></plugin>
    </plugins>
  </build>
</project>
