<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>api-check</artifactId>
  <description>Fails the build if a public type is incompatible with a release.</description>
  <properties>
    <javassist.version>3.30.2-GA</javassist.version>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <!-- these bring every published artifact onto the class path -->
    <dependency><groupId>io.minos</groupId><artifactId>scenarios</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>minos-junit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.javassist</groupId><artifactId>javassist</artifactId><version>${javassist.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <!-- Like the lint, it also runs with -DskipTests. -->
    <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><skipTests>false</skipTests><groups>${all.tags}</groups></configuration></plugin>
    <plugin><artifactId>maven-jar-plugin</artifactId><configuration><skipIfEmpty>true</skipIfEmpty></configuration></plugin>
  </plugins></build>
</project>
