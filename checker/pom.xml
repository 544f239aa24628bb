<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>checker</artifactId>
  <name>Minos checker</name>
  <description>Histories, workloads, and the checks of linearizability, isolation and other guarantees.</description>

  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>format</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>verifier</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.carrotsearch</groupId><artifactId>hppc</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-descriptive</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><resources>
    <resource><directory>src/main/resources</directory></resource>
    <!-- An older history has no copy of its store's profile, and this jar alone must still judge it. -->
    <resource>
      <directory>../scenarios/stores/src/main/resources/io/minos/scenarios/store</directory>
      <includes><include>**/profile.yaml</include></includes>
      <excludes><exclude>sql/**</exclude></excludes>
      <targetPath>io/minos/checker/check/profile/bundled</targetPath>
    </resource>
  </resources><plugins>
    <!-- The node's tests compare the twin of the verifier's store with real servers. -->
    <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><goals><goal>test-jar</goal></goals><configuration><includes>
      <include>io/minos/checker/model/etcd/*</include>
    </includes></configuration></execution></executions></plugin>
    <!-- BridgeTest and SetupKnossosTest load Clojure as users do, apart from their own class path. -->
    <plugin><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><phase>process-test-resources</phase><goals><goal>copy</goal></goals><configuration>
        <skip>${clojure.skip}</skip>
        <outputDirectory>${project.build.directory}/clojure</outputDirectory>
        <artifactItems>
          <artifactItem><groupId>org.clojure</groupId><artifactId>clojure</artifactId><version>1.12.4</version></artifactItem>
          <artifactItem><groupId>org.clojure</groupId><artifactId>spec.alpha</artifactId><version>0.5.238</version></artifactItem>
          <artifactItem><groupId>org.clojure</groupId><artifactId>core.specs.alpha</artifactId><version>0.4.74</version></artifactItem>
          <artifactItem><groupId>org.clojure</groupId><artifactId>tools.logging</artifactId><version>1.3.1</version></artifactItem>
        </artifactItems>
      </configuration></execution></executions></plugin>
  </plugins></build>

  <profiles>
    <!-- whether the tests notice when the code is wrong: see README.md; not part of CI -->
    <profile>
      <id>mutation</id>
      <build><plugins>
        <plugin>
          <groupId>org.pitest</groupId><artifactId>pitest-maven</artifactId><version>1.30.2</version>
          <configuration>
            <timestampedReports>false</timestampedReports>
            <outputFormats><format>HTML</format><format>CSV</format></outputFormats>
            <threads>2</threads>
            <!-- the engines' tests enumerate by the thousand; a few per cent of it find nearly as much, and what survives runs them all -->
            <jvmArgs><jvmArg>-Dminos.histories=150</jvmArg><jvmArg>-Dminos.mutations=100</jvmArg></jvmArgs>
          </configuration>
          <dependencies><dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version></dependency></dependencies>
        </plugin>
      </plugins></build>
    </profile>
  </profiles>
</project>
