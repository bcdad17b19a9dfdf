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

  <artifactId>orrery-release</artifactId>
  <name>Orrery release</name>
  <description>The files to download: archives, the jar, their checksums, and files for package managers and build servers.</description>

  <properties>
    <!--
      The address of the folder with the release's files, and the only place that names it. The project has no public one yet, so it is the
      folder in which they are built.
    -->
    <release.address>${project.baseUri}target/release</release.address>

    <release.name>orrery-${project.version}</release.name>
    <release.directory>${project.build.directory}/release</release.directory>
    <!-- The files that are generated for the archives. -->
    <release.parts>${project.build.directory}/parts</release.parts>
    <application.directory>${root.directory}/scenarios</application.directory>

    <!-- A build that only compiles writes no archives, and so has no jar to check. -->
    <assembly.skipAssembly>false</assembly.skipAssembly>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- Only so that its pages are compiled first. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>orrery-play</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Only so that the API is checked before any file is written. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>orrery-acceptance</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Compares the output that a page shows. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>runs</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Runs programs in tests, and brings the reader of YAML. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>scenarios</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- In four steps, all before the tests of the result: the parts, the check of promises, the archives, and what names their checksums. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>parts</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${release.directory}"/>
                <delete dir="${release.parts}"/>
                <loadfile property="newest" srcFile="${project.basedir}/NOTES.md" encoding="UTF-8">
                  <filterchain>
                    <linecontainsregexp>
                      <regexp pattern="^## \d"/>
                    </linecontainsregexp>
                    <headfilter lines="1"/>
                    <striplinebreaks/>
                  </filterchain>
                </loadfile>
                <fail message="NOTES.md begins with '${newest}'; add a section '## ${project.version}' with what users notice">
                  <condition>
                    <not>
                      <equals arg1="${newest}" arg2="## ${project.version}"/>
                    </not>
                  </condition>
                </fail>

                <!-- The program with the pages of play. The order and the time of the entries are fixed; Ant reads only this form as local time. -->
                <mkdir dir="${release.parts}"/>
                <zip destfile="${release.parts}/orrery.jar" encoding="UTF-8" modificationtime="01/01/2026 12:00 PM">
                  <zipfileset src="${application.directory}/target/orrery.jar" filemode="644" dirmode="755"/>
                  <sort>
                    <fileset dir="${application.directory}/extras/play/target/classes" includes="dev/orrery/play/**"
                             excludes="**/*.class,dev/orrery/play/page/**,dev/orrery/play/sources/**"/>
                  </sort>
                </zip>
                <unzip src="${release.parts}/orrery.jar" dest="${release.parts}/licenses">
                  <patternset includes="META-INF/*LICENSE*,META-INF/NOTICE*,META-INF/licenses/*,**/OFL.txt"/>
                  <flattenmapper/>
                </unzip>

                <macrodef name="orrery">
                  <attribute name="words"/>
                  <attribute name="to"/>
                  <sequential>
                    <java jar="${release.parts}/orrery.jar" fork="true" failonerror="true" logError="true" output="${release.parts}/@{to}">
                      <jvmarg line="-XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8"/>
                      <arg line="@{words}"/>
                    </java>
                  </sequential>
                </macrodef>
                <orrery words="help --man" to="orrery.1"/>
                <orrery words="completion bash" to="orrery.bash"/>
                <orrery words="completion fish" to="orrery.fish"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>packages</id>
            <phase>process-test-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${release.parts}/orrery.jar" tofile="${release.directory}/${release.name}.jar"/>
                <copy file="${project.basedir}/NOTES.md" tofile="${release.directory}/CHANGELOG.md"/>
                <checksum file="${release.directory}/${release.name}.jar" algorithm="SHA-256" property="jar.sha256"/>
                <checksum file="${release.directory}/${release.name}.tar.gz" algorithm="SHA-256" property="tar.sha256"/>
                <checksum file="${release.directory}/${release.name}.zip" algorithm="SHA-256" property="zip.sha256"/>
                <copy todir="${release.directory}" encoding="UTF-8">
                  <fileset dir="${project.basedir}/src/packages"/>
                  <filterset begintoken="{{release." endtoken="}}">
                    <filter token="version" value="${project.version}"/>
                    <filter token="address" value="${release.address}"/>
                    <filter token="jar.sha256" value="${jar.sha256}"/>
                    <filter token="tar.sha256" value="${tar.sha256}"/>
                    <filter token="zip.sha256" value="${zip.sha256}"/>
                  </filterset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <!-- The application's tests of stored files, on the jar of this one. -DskipTests does not skip them. -->
          <execution>
            <id>promises</id>
            <phase>generate-test-sources</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <skipTests>false</skipTests>
              <skip>${assembly.skipAssembly}</skip>
              <groups>any() | none()</groups>
              <failIfNoTests>true</failIfNoTests>
              <includes>
                <include>**/compatibility/*Test.class</include>
              </includes>
              <!-- It reads picocli's model of the commands, and the jar has picocli under another name. -->
              <excludes>
                <exclude>**/DocumentedNamesTest.class</exclude>
              </excludes>
              <testClassesDirectory>${application.directory}/target/test-classes</testClassesDirectory>
              <classesDirectory>${release.parts}/orrery.jar</classesDirectory>
              <classpathDependencyExcludes>
                <classpathDependencyExclude>dev.orrery:*</classpathDependencyExclude>
              </classpathDependencyExcludes>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <systemPropertyVariables>
            <release.version>${project.version}</release.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>

      <!-- Writes zip and tar with fixed order, times, owners and modes. -->
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>${assembly-plugin.version}</version>
        <executions>
          <execution>
            <id>archives</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/archive/assembly.xml</descriptor>
              </descriptors>
              <finalName>${release.name}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <outputDirectory>${release.directory}</outputDirectory>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
