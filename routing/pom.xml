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
  <artifactId>routing</artifactId>
  <description>Graph, gossip rules, path finding, forwarding policy: pure</description>

  <dependencies>
    <dependency><groupId>lnhub</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>fr.acinq.bitcoin</groupId><artifactId>bitcoin-kmp-jvm</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The seed of all properties, of protocol. Where tests are skipped this jar is not made, nor needed. -->
      <id>tests</id>
      <activation>
        <property><name>maven.test.skip</name><value>!true</value></property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>lnhub</groupId>
          <artifactId>protocol</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

</project>
