<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.minos</groupId><artifactId>minos</artifactId><version>0.2.0</version></parent>
  <artifactId>scenarios</artifactId>
  <properties><surefire.flags>${chronicle.flags} -Dminos.home=${project.basedir}/..</surefire.flags></properties>
  <dependencies>
    <dependency><groupId>io.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-sim</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>node-mutants</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>nemesis</artifactId></dependency>
    <dependency><groupId>io.minos</groupId><artifactId>reports</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency> <!-- with SnakeYAML, which resolves aliases -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <!-- what loads the stores over gRPC: another HTTP/2 than the node's own -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <!-- with it, Netty also reads the keys that cfssl and kubeadm write (PKCS#1, SEC1): AccessTest -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- for the rules of all rooms, and for the node's flags in the manual -->
    <dependency><groupId>io.minos</groupId><artifactId>node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>**/version.properties</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>**/version.properties</exclude></excludes></resource>
    </resources>
    <plugins>
    <!-- etcd's services, for the bench that speaks gRPC; their messages are the client's -->
    <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId>
      <configuration>
        <javaEnabled>false</javaEnabled>
        <binaryMavenPlugins><binaryMavenPlugin><groupId>io.grpc</groupId><artifactId>protoc-gen-grpc-java</artifactId><version>${grpc.version}</version><options>@generated=omit</options></binaryMavenPlugin></binaryMavenPlugins>
        <sourceDirectories><sourceDirectory>${project.basedir}/../client/src/main/proto</sourceDirectory></sourceDirectories>
      </configuration></plugin>
    <!-- most tests wait for nodes and faults: two JVMs share the processors -->
    <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><forkCount>2</forkCount></configuration></plugin>
    <plugin><artifactId>maven-dependency-plugin</artifactId>
      <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
        <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration></execution></executions></plugin>
  </plugins></build>
</project>
