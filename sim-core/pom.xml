<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>sim-core</artifactId>
  <name>Orrery sim-core</name>
  <description>The clockwork: event loop, virtual time, randomness, network, nodes, disks, clocks, faults, trace, history, metrics, checks.</description>

  <properties>
    <module.name>dev.orrery.sim</module.name>
    <forbidden.calls>nondeterminism</forbidden.calls>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
  </dependencies>
</project>
