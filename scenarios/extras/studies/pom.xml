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

  <artifactId>studies</artifactId>
  <name>Orrery studies</name>
  <description>Experiments with tables and charts: placement, locks, consensus, capacity, and comparisons with published measurements.</description>

  <properties>
    <module.name>dev.orrery.studies</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>runs</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms-extras</artifactId>
    </dependency>
    <!-- Measures how fast keys are placed. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>bench</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
