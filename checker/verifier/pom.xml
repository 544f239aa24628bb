<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>verifier</artifactId>
  <name>Minos verifier</name>
  <description>Replays the certificate of a run, without any other code of Minos.</description>

  <!-- A proof rests on this jar and on Jackson. It must never depend on another module of Minos. -->
  <dependencies>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
  <build><plugins>
    <!-- The jar runs by itself wherever Jackson's jars lie beside it, as they do in the launcher's lib. -->
    <plugin><artifactId>maven-jar-plugin</artifactId><configuration><archive>
      <manifest><mainClass>io.minos.verifier.CertificateVerifier</mainClass><addClasspath>true</addClasspath></manifest>
    </archive></configuration></plugin>
    <!-- It has no public type. -->
    <plugin><artifactId>maven-javadoc-plugin</artifactId><configuration><show>package</show></configuration></plugin>
  </plugins></build>
</project>
