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
  <artifactId>protocol</artifactId>
  <description>The BOLTs as pure functions</description>

  <properties>
    <!-- These tests only compute. -->
    <test.classes>2</test.classes>
  </properties>

  <dependencies>
    <dependency><groupId>org.bitcoinj</groupId><artifactId>bitcoinj-core</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jvm</artifactId></dependency>
    <dependency><groupId>fr.acinq.secp256k1</groupId><artifactId>secp256k1-kmp-jni-jvm-linux</artifactId></dependency>
    <dependency><groupId>fr.acinq.bitcoin</groupId><artifactId>bitcoin-kmp-jvm</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The simulation, for the test of persistence that runs it over the codec, and the seed of all properties. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Jazzer attaches an agent to the running JVM. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- One JVM computes for many minutes here: the optimising compiler earns what it costs. -->
          <argLine>${test.jvm} -XX:TieredStopAtLevel=4 -XX:+EnableDynamicAgentLoading</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

</project>
