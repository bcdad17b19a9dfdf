<!-- For IDEs only. ComparisonTest compiles these programs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.orrery</groupId>
  <artifactId>comparison-programs</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <build>
    <sourceDirectory>java</sourceDirectory>
    <directory>../../target/comparison-ide</directory>
  </build>
</project>
