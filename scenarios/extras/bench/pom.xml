<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.9.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>bench</artifactId>
  <name>Orrery benchmarks</name>
  <description>Measures the simulator, its checks and hashing, each against a plain loop.</description>

  <properties>
    <module.name>dev.orrery.bench</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>reproduce</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>native</artifactId>
    </dependency>
    <!-- Another implementation of Raft, to measure against. -->
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- A benchmark runs this example. -->
      <resource>
        <directory>${root.directory}/examples/services</directory>
        <targetPath>dev/orrery/scenarios/bench/services</targetPath>
        <includes>
          <include>checkout.yaml</include>
          <include>pytest.ini</include>
          <include>schema.sql</include>
          <include>shop.py</include>
          <include>tests/*.py</include>
        </includes>
      </resource>
      <resource>
        <directory>${root.directory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
