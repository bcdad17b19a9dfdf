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

  <!--
    Maven takes the version that is nearest to a project, and the first one at equal depth. As a direct dependency of
    orrery-junit, this API would be as near as the API of the user's junit-jupiter, and could end up beside another engine.
    This module has no code, and only adds a level, so that the user's version wins in any order.
  -->
  <artifactId>default-junit</artifactId>
  <name>Orrery's default JUnit</name>
  <description>The JUnit API for projects that declare orrery-junit and no JUnit.</description>

  <properties>
    <module.name>dev.orrery.defaultjunit</module.name>
  </properties>

  <dependencies>
    <!-- Surefire adds the engine of the same version. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <version>${junit.version}</version>
    </dependency>
  </dependencies>
</project>
