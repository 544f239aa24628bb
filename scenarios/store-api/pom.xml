<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>store-api</artifactId>
  <name>Minos store API</name>
  <description>What a plug-in implements so that Minos can start a store and talk to it.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>reports</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>**/version.properties</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>**/version.properties</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin><artifactId>maven-enforcer-plugin</artifactId>
        <executions><execution><id>no-store-clients</id><goals><goal>enforce</goal></goals><configuration><rules>
          <bannedDependencies>
            <excludes><exclude>io.grpc</exclude><exclude>redis.clients</exclude><exclude>org.apache.zookeeper</exclude></excludes>
            <message>A plug-in must not need the client library of a built-in store: use it in scenarios/stores.</message>
          </bannedDependencies>
        </rules></configuration></execution></executions></plugin>
    </plugins>
  </build>
</project>
