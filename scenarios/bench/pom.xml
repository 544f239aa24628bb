<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-bench</artifactId>
  <name>Minos benchmarks</name>
  <description>Benchmarks of stores, and of Minos itself.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <!-- This jar comes alone, so it can use only the libraries of the command line. -->
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-cli</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><type>test-jar</type><scope>test</scope></dependency>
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
