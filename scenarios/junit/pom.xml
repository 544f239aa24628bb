<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>minos-junit</artifactId>
  <name>Minos for JUnit</name>
  <description>Tests that judge a key-value store.</description>
  <properties>
    <package>${project.basedir}/../distribution/target/minos-${project.version}</package>
    <inside>${project.build.outputDirectory}/io/minos/junit</inside>
    <contents>${project.build.directory}/contents</contents>
    <!-- None of these tests is plain, so Maven runs one only if it is named. -->
    <skipTests>true</skipTests>
  </properties>
  <dependencies>
    <!-- all that comes with this library; the API of models names Jackson's JsonNode -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- what it carries inside, and loads apart -->
    <dependency><groupId>io.minos</groupId><artifactId>scenarios</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>minos-distribution</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-antrun-plugin</artifactId>
      <executions>
        <!-- The package. The same content gives the same bytes. -->
        <execution><id>embed</id><phase>process-classes</phase><goals><goal>run</goal></goals><configuration><target>
          <mkdir dir="${inside}"/>
          <zip destfile="${inside}/distribution.zip" compress="false" modificationtime="${project.build.outputTimestamp}" whenempty="fail">
            <fileset dir="${package}" includes="minos,LICENSE,LIBRARIES.txt,lib/"/>
          </zip>
          <checksum file="${inside}/distribution.zip" algorithm="SHA-256" fileext=".sha256"/>
        </target></configuration></execution>
        <!-- The classes that stores and workloads are compiled against. As dependencies they would bring their libraries. -->
        <execution><id>api</id><phase>prepare-package</phase><goals><goal>run</goal></goals><configuration><target>
          <sync todir="${contents}" overwrite="true" includeEmptyDirs="false">
            <fileset dir="${project.build.outputDirectory}"/>
            <fileset dir="${project.basedir}/../../checker/target/classes" includes="**/*.class"/>
            <fileset dir="${project.basedir}/../../checker/format/target/classes" includes="**/*.class"/>
            <fileset dir="${project.basedir}/../../checker/verifier/target/classes" includes="**/*.class"/>
            <fileset dir="${project.basedir}/../../client/target/classes" includes="io/minos/client/**/*.class"/>
            <fileset dir="${project.basedir}/../../nemesis/target/classes" includes="**/*.class"/>
            <fileset dir="${project.basedir}/../store-api/target/classes" includes="**/*.class"/>
          </sync>
          <!-- The package gets this jar without itself, and its `minos install` puts the two together. -->
          <jar destfile="${package}/maven/minos-junit-classes.jar" modificationtime="${project.build.outputTimestamp}">
            <fileset dir="${contents}" excludes="io/minos/junit/distribution.zip*"/>
          </jar>
        </target></configuration></execution>
      </executions></plugin>
    <plugin><artifactId>maven-jar-plugin</artifactId><configuration><classesDirectory>${contents}</classesDirectory></configuration></plugin>
    <plugin><artifactId>maven-javadoc-plugin</artifactId><configuration><excludePackageNames>io.minos.junit.port,io.minos.junit.harness</excludePackageNames></configuration></plugin>
  </plugins></build>
  <profiles>
    <profile><id>named-tests</id><activation><property><name>test</name></property></activation><properties><skipTests>false</skipTests></properties></profile>
    <!-- A package needs only the classes. -->
    <profile>
      <id>package</id>
      <properties><maven.test.skip>true</maven.test.skip></properties>
      <build><plugins>
        <plugin><artifactId>maven-antrun-plugin</artifactId><executions><execution><id>embed</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><id>default-jar</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
  </profiles>
</project>
