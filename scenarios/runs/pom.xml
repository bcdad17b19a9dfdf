<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>runs</artifactId>
  <name>Orrery runs</name>
  <description>The scenario language, and a run with its result and its folder.</description>

  <properties>
    <module.name>dev.orrery.runs</module.name>
    <commit.file>${project.build.outputDirectory}/dev/orrery/scenarios/version/commit.properties</commit.file>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>report-data</artifactId>
    </dependency>
    <!-- Reads scenarios. -->
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- The hash of a stream of records, which recorded histories contain. -->
    <dependency>
      <groupId>com.dynatrace.hash4j</groupId>
      <artifactId>hash4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- Reads class files, and adds the probes that find suspect lines. The jar contains a relocated copy. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- The systems that the tests' scenarios run. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>real</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The version number. IDEs filter resources, but do not run Ant. -->
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
      <!-- The bundled scenarios, which are read more often as files than as resources. -->
      <resource>
        <directory>${project.basedir}/../library</directory>
        <targetPath>dev/orrery/scenarios/library</targetPath>
        <excludes>
          <exclude>README.md</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>${root.directory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- The tests also run the example of a custom system. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>${build-helper-plugin.version}</version>
        <executions>
          <execution>
            <id>example</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${root.directory}/examples/own-system/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests of the command line run the same small systems as the tests here. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Shading replaces the jar, and must not start from its own earlier result. -->
          <execution>
            <id>default-jar</id>
            <configuration>
              <forceCreation>true</forceCreation>
            </configuration>
          </execution>
          <execution>
            <id>test-jar</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Programs under test bring their own version of ASM, so the jar contains the classes that it uses under another name. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <includes>
                  <include>org.ow2.asm:asm</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>org.ow2.asm:asm</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <!-- Its licence is in META-INF/licenses/ASM.txt. -->
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>org.objectweb.asm</pattern>
                  <shadedPattern>orrery.shaded.asm</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The commit of this build. It is absent without a repository, without Git, and in an IDE. -->
          <execution>
            <id>version</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <property environment="env"/>
                <condition property="git.present">
                  <or>
                    <available file="git" filepath="${env.PATH}"/>
                    <available file="git.exe" filepath="${env.PATH};${env.Path}"/>
                  </or>
                </condition>
                <exec if:set="git.present" executable="git" dir="${project.basedir}" failonerror="false"
                      outputproperty="git.commit" errorproperty="git.error">
                  <arg line="describe --always --dirty=+changes --exclude=* --abbrev=7"/>
                </exec>
                <property name="git.commit" value=""/>
                <echo file="${commit.file}" encoding="UTF-8">commit=${git.commit}</echo>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>keep-time</id>
            <phase>package</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
