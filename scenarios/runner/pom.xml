<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.3.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-runner</artifactId>
  <description>Reads a scenario, plans it, runs it on a cluster and judges the history.</description>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>store-api</artifactId></dependency>
    <!-- with SnakeYAML, which resolves aliases -->
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <!-- Its Netty reads PEM files; with Bouncy Castle also the keys of cfssl and kubeadm (PKCS#1, SEC1): AccessTest.
         Bouncy Castle also makes the certificates of a cluster with TLS. -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
  </dependencies>
</project>
