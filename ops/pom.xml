<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>lnhub</groupId>
    <artifactId>hub</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>ops</artifactId>
  <description>The operator's surface</description>

  <dependencies>
    <dependency><groupId>lnhub</groupId><artifactId>actors</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The test hub of actors, and what it uses. None of these jars is made without tests. -->
      <id>tests</id>
      <activation>
        <property><name>maven.test.skip</name><value>!true</value></property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>lnhub</groupId><artifactId>actors</artifactId><version>${project.version}</version>
          <type>test-jar</type><scope>test</scope>
        </dependency>
        <dependency>
          <groupId>lnhub</groupId><artifactId>protocol</artifactId><version>${project.version}</version>
          <type>test-jar</type><scope>test</scope>
        </dependency>
        <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_${scala}</artifactId><scope>test</scope></dependency>
        <dependency><groupId>fr.acinq.bitcoin</groupId><artifactId>bitcoin-kmp-jvm</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>3.10.3</version>
        <configuration>
          <protocVersion>${protobuf}</protocVersion>
          <binaryMavenPlugins>
            <binaryMavenPlugin>
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc}</version>
              <options>@generated=omit</options>
            </binaryMavenPlugin>
          </binaryMavenPlugins>
        </configuration>
        <executions>
          <execution>
            <goals><goal>generate</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
