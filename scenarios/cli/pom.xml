<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-cli</artifactId>
  <name>Minos command line</name>
  <description>The command line.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-sim</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
