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

  <artifactId>reports</artifactId>
  <name>Orrery reports</name>
  <description>Pictures and pages: charts, the HTML report, exports. Knows traces, histories and metrics; knows no algorithm.</description>

  <properties>
    <module.name>dev.orrery.reports</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>runs</artifactId>
    </dependency>
    <!-- Writes latencies as its own tools read them. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- Draws the PNG charts, and is part of the API of RunCharts. HTML reports and exports work without it. -->
    <dependency>
      <groupId>org.jfree</groupId>
      <artifactId>jfreechart</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
