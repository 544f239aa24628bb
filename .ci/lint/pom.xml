<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>lint</artifactId>
  <packaging>pom</packaging>
  <description>Runs Error Prone over the new files of all modules at once.</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <!-- The libraries that only tests use. It takes all else from the target directories and depends on no module,
       so that `./minos test` can run it by itself, beside the tests. -->
  <dependencies>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-antrun-plugin</artifactId>
      <executions><execution><id>lint-bugs</id><phase>verify</phase><goals><goal>run</goal></goals><configuration><skip>${lint.skip}</skip><target>
        <ant antfile="${project.basedir}/lint.xml" target="bugs" inheritAll="false" inheritRefs="true"><property name="version" value="${project.version}"/></ant>
      </target></configuration></execution></executions>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>2.54.0</version></dependency>
      </dependencies></plugin>
  </plugins></build>
</project>
