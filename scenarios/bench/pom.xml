<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.3.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-bench</artifactId>
  <description>Benchmarks of stores, of the checkers and of the simulator.</description>
  <properties><surefire.flags>-XX:+UseParallelGC -Dminos.home=${project.basedir}/../..</surefire.flags></properties>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-sim</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>reports-browser</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
