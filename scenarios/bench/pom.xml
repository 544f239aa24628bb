<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-bench</artifactId>
  <name>Minos benchmarks</name>
  <description>Benchmarks of stores, and of Minos itself.</description>
  <properties><surefire.flags>-XX:+UseParallelGC -Dminos.home=${project.basedir}/../..</surefire.flags></properties>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-sim</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <!-- Only the JVM that generates store mutants gets it, from target/store-mutations. -->
    <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><phase>process-classes</phase><goals><goal>copy</goal></goals><configuration>
        <artifactItems>
          <artifactItem><groupId>org.pitest</groupId><artifactId>pitest</artifactId></artifactItem>
          <artifactItem><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></artifactItem>
        </artifactItems>
        <stripVersion>true</stripVersion><overWriteReleases>true</overWriteReleases>
        <outputDirectory>${project.build.directory}/store-mutations</outputDirectory>
      </configuration></execution></executions></plugin>
  </plugins></build>
</project>
