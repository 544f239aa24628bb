<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>minos-archives</artifactId>
  <packaging>pom</packaging>
  <name>Minos archives</name>
  <description>Packs the distribution as a tar.gz and a .deb, after minos-junit has added its classes.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <packages>${project.basedir}/../target</packages>
  </properties>
  <dependencies>
    <!-- only for the order of the build -->
    <dependency><groupId>io.minos</groupId><artifactId>minos-junit</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-antrun-plugin</artifactId>
      <executions><execution><id>tar</id><phase>prepare-package</phase><goals><goal>run</goal></goals><configuration><target>
        <!-- A pattern such as minos_*_all.deb must not find the package of another version. -->
        <delete><fileset dir="${packages}" includes="minos-*.tar.gz,minos_*.deb"/></delete>
        <exec executable="${project.basedir}/pack" failonerror="true">
          <arg file="${packages}/minos-${project.version}"/>
          <arg value="${project.build.outputTimestamp}"/>
        </exec>
      </target></configuration></execution></executions></plugin>
    <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
      <executions><execution><phase>package</phase><goals><goal>jdeb</goal></goals><configuration>
        <skipPOMs>false</skipPOMs>
        <verbose>false</verbose>
        <attach>false</attach>
        <deb>${packages}/minos_${project.version}_all.deb</deb>
        <dataSet>
          <data><type>archive</type><src>${packages}/minos-${project.version}.tar.gz</src>
            <mapper><type>perm</type><strip>1</strip><prefix>/usr/share/minos</prefix></mapper></data>
          <data><type>link</type><linkName>/usr/bin/minos</linkName><linkTarget>../share/minos/minos</linkTarget></data>
          <data><type>link</type><linkName>/usr/share/bash-completion/completions/minos</linkName><linkTarget>../../minos/completion/minos.bash</linkTarget></data>
          <data><type>link</type><linkName>/usr/share/doc/minos/copyright</linkName><linkTarget>../../minos/LICENSE</linkTarget></data>
        </dataSet>
      </configuration></execution></executions></plugin>
  </plugins></build>
  <profiles><profile>
    <id>release</id>
    <build><plugins>
      <plugin><artifactId>maven-antrun-plugin</artifactId>
        <executions><execution><id>collect</id><phase>verify</phase><goals><goal>run</goal></goals><configuration><target>
          <exec executable="${project.basedir}/collect" failonerror="true">
            <env key="JAVA_HOME" path="${java.home}"/>
            <arg value="${project.version}"/>
            <arg value="${project.build.outputTimestamp}"/>
          </exec>
        </target></configuration></execution></executions></plugin>
    </plugins></build>
  </profile></profiles>
</project>
