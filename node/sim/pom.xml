<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-sim</artifactId>
  <name>Minos node simulator</name>
  <description>The simulated world of the node: networks, disks and clocks in memory, replayed from a seed.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>node-core</artifactId></dependency>
  </dependencies>
</project>
