@echo off
rem Runs the orrery program on Windows: finds Java and, in a clone, builds the program when it is missing or older than its sources.
setlocal

set "here=%~dp0"
set "jar=%here%target\orrery.jar"
if exist "%here%..\lib\orrery.jar" set "jar=%here%..\lib\orrery.jar"

set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
set "major="
for /f "tokens=3" %%v in ('call "%java%" -version 2^>^&1 ^| findstr /c:" version "') do for /f "delims=.- " %%m in ("%%~v") do set "major=%%m"
if not defined major goto no_java
if %major% lss 17 goto no_java

if not exist "%here%..\pom.xml" goto run

rem The newest file among the sources against the jar. Modules lie one or two folders below the top.
set "stale="
for /f %%s in ('powershell -NoProfile -Command "$root = Split-Path $env:here.TrimEnd('\'); if (Test-Path \"$root\pom.xml\") { $built = Get-Item -LiteralPath $env:jar -ErrorAction SilentlyContinue; $newer = Get-ChildItem \"$root\pom.xml\", \"$root\*\pom.xml\", \"$root\*\src\main\*\", \"$root\*\*\pom.xml\", \"$root\*\*\src\main\*\", \"$root\*\extras\*\pom.xml\", \"$root\*\extras\*\src\main\*\", \"$root\*\library\*\" -Recurse | Where-Object { -not $built -or $_.LastWriteTimeUtc -gt $built.LastWriteTimeUtc } | Select-Object -First 1; if ($newer) { 'yes' } }"') do set "stale=%%s"
if not defined stale goto run

where mvn >nul 2>nul || goto no_maven
echo orrery: building the program; the first build also downloads dependencies and takes a few minutes ... 1>&2
pushd "%here%.."
call mvn -q -B -ntp -Dquick -Dmaven.test.skip=true -pl scenarios -am package 1>&2
if errorlevel 1 (
    popd
    echo orrery: the build failed; see the messages above 1>&2
    exit /b 70
)
popd

:run
rem Java refuses to start with two garbage collectors.
set "collector=-XX:+UseSerialGC"
echo "%JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS%" | findstr /r /c:"-XX:+Use.*GC" >nul && set "collector="
rem Systems, workloads and checks of your own are in jars or folders that CLASSPATH names.
if defined CLASSPATH set "jar=%jar%;%CLASSPATH%"
"%java%" %collector% "-Dorrery.command=%~0" -cp "%jar%" dev.orrery.scenarios.cli.Orrery %*
exit /b %errorlevel%

:no_java
echo orrery: Java 17 or later is required; set JAVA_HOME, or install it from https://adoptium.net 1>&2
exit /b 70

:no_maven
echo orrery: Maven 3.8 or later is required to build the program: https://maven.apache.org/install.html 1>&2
exit /b 70
