<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>scenarios</artifactId>
  <name>Minos scenarios</name>
  <description>All of Minos as one dependency: the modules below this directory.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>store-api</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-sim</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-cli</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-bench</artifactId><scope>test</scope></dependency>
    <!-- for the rules of all rooms, and for the node's flags in the manual -->
    <dependency><groupId>io.minos</groupId><artifactId>node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-runner</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
        <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration></execution></executions></plugin>
  </plugins></build>
</project>
