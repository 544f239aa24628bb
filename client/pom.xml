<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version></parent>
  <artifactId>client</artifactId>
  <name>Minos client</name>
  <description>Clients of etcd's API, and the interpreter that runs a workload and records its history.</description>

  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-client</artifactId></dependency>
    <!-- optional, so that a plug-in does not inherit it: a module that uses GrpcEndpoint names both -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId>
      <configuration><sourceDirectories><sourceDirectory>src/main/proto</sourceDirectory></sourceDirectories></configuration></plugin>
  </plugins></build>
</project>
