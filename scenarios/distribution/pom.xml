<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>minos-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Minos distribution</name>
  <description>Minos as people unpack or install it: the launcher and all jars, without sources.</description>
  <!-- people get it as a file; the local repository has the jars already -->
  <properties><maven.install.skip>true</maven.install.skip><jars.only>false</jars.only></properties>
  <dependencies>
    <!-- What it holds; provided, so that nobody who depends on this module gets it on a class path. -->
    <dependency><groupId>io.minos</groupId><artifactId>node</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>scenarios</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>2.11.1</version>
      <executions><execution><phase>prepare-package</phase><goals><goal>add-third-party</goal></goals><configuration>
        <outputDirectory>${project.build.directory}</outputDirectory>
        <thirdPartyFilename>LIBRARIES.txt</thirdPartyFilename>
        <excludedScopes>test</excludedScopes>
        <failOnMissing>true</failOnMissing>
        <force>true</force>
        <acceptPomPackaging>true</acceptPomPackaging>
      </configuration></execution></executions></plugin>
    <plugin><artifactId>maven-antrun-plugin</artifactId>
      <executions><execution><id>assemble</id><phase>package</phase><goals><goal>run</goal></goals><configuration><target>
        <exec executable="${project.basedir}/assemble" failonerror="true">
          <env key="JAVA_HOME" path="${java.home}"/>
          <arg value="${project.version}"/>
          <arg value="${jars.only}"/>
        </exec>
      </target></configuration></execution></executions></plugin>
  </plugins></build>
  <profiles><profile>
    <id>release</id>
    <build><plugins>
      <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version>
        <executions><execution><goals><goal>makeBom</goal></goals><configuration>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <skipAttach>true</skipAttach>
          <skipNotDeployed>false</skipNotDeployed>
        </configuration></execution></executions></plugin>
    </plugins></build>
  </profile></profiles>
</project>
