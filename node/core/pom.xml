<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-core</artifactId>
  <name>Minos node core</name>
  <description>One member's whole logic, as values in and values out: no thread, clock, socket or file.</description>
  <dependencies>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <!-- finds the real etcd a free port -->
    <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <!-- the wire schema is a contract: written once, in client, compiled here as well -->
    <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId>
      <configuration><sourceDirectories>
        <sourceDirectory>${project.basedir}/../../client/src/main/proto</sourceDirectory>
        <sourceDirectory>src/main/proto</sourceDirectory>
      </sourceDirectories></configuration></plugin>
    <!-- the server's tests use some of these -->
    <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><goals><goal>test-jar</goal></goals></execution></executions></plugin>
  </plugins></build>
</project>
