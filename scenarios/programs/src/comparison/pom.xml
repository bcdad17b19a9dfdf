<!-- For IDEs only. These programs need a later JDK than the build, so ComparisonTest compiles them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.orrery</groupId>
  <artifactId>comparison-programs</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.source>25</maven.compiler.source>
    <maven.compiler.target>25</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <build>
    <sourceDirectory>java</sourceDirectory>
    <directory>../../target/comparison-ide</directory>
  </build>
</project>
