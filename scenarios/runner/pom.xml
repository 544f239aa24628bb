<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>scenarios-runner</artifactId>
  <name>Minos runner</name>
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
    <!-- scenarios in the tests name the built-in stores -->
    <dependency><groupId>io.minos</groupId><artifactId>scenarios-stores</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <!-- the fixtures that the tests of later modules use -->
    <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><goals><goal>test-jar</goal></goals><configuration><includes>
      <include>**/InMemory*</include><include>**/LostWriteRun*</include><include>**/Suites*</include>
      <include>**/CheckoutSetup*</include><include>META-INF/services/org.junit.*</include>
      <include>archunit.properties</include><include>logback-test.xml</include>
    </includes></configuration></execution></executions></plugin>
  </plugins></build>
</project>
