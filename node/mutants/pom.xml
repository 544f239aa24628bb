<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-mutants</artifactId>
  <name>Minos node mutants</name>
  <description>Bugs to plant in the node, compiled against the code they break; no part of it.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>node-core</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-sim</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-jar-plugin</artifactId>
      <configuration><archive><manifestEntries>
        <Premain-Class>io.minos.node.mutant.Agent</Premain-Class>
        <Can-Redefine-Classes>true</Can-Redefine-Classes>
        <!-- beside it, among the libraries of whoever starts it -->
        <Class-Path>byte-buddy-${bytebuddy.version}.jar byte-buddy-agent-${bytebuddy.version}.jar</Class-Path>
      </manifestEntries></archive></configuration></plugin>
  </plugins></build>
</project>
