<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-sim</artifactId>
  <name>Minos simulations</name>
  <description>Runs scenarios on the reference node in a simulated world, searches seeds and shrinks failures.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-sim</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-mutants</artifactId></dependency>
    <!-- scenarios in the tests name the built-in stores -->
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
