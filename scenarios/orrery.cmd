@echo off
rem Runs the orrery program on Windows: finds Java and, in a clone, builds the program when it is missing or older than its sources.
setlocal

set "here=%~dp0"
set "jar=%here%target\orrery.jar"
if exist "%here%..\lib\orrery.jar" set "jar=%here%..\lib\orrery.jar"

set "java="
if defined JAVA_HOME call :try_java "%JAVA_HOME%\bin\java"
rem Maven must not use an outdated JAVA_HOME either.
if not defined java set "JAVA_HOME="
if not defined java call :try_java java
if not defined java goto no_java

if not exist "%here%..\pom.xml" goto run
if not exist "%jar%" goto build

rem PowerShell exits with 3 if a module's source is newer than the jar.
powershell -NoProfile -Command "Set-Location -LiteralPath $env:here; $built = (Get-Item -LiteralPath $env:jar).LastWriteTimeUtc; Set-Location ..; $modules = ([xml](Get-Content pom.xml)).project.modules.module + '.'; $trees = $modules.ForEach({ $_ + '/src/main' }).Where({ Test-Path $_ }) + '.mvn' + 'scenarios/library'; $files = (Get-Item $modules.ForEach({ $_ + '/pom.xml' })) + (Get-ChildItem $trees -Recurse); if ($files.Where({ $_.LastWriteTimeUtc -gt $built })) { exit 3 }" <nul 1>&2
if not "%errorlevel%"=="3" goto run

:build
call mvn --version <nul >nul 2>nul
if errorlevel 1 goto no_maven
echo orrery: building the program; the first build also downloads dependencies and takes a few minutes ... 1>&2
pushd "%here%.."
call mvn -q -B -ntp -Dquick -Dmaven.test.skip=true -pl scenarios -am package <nul 1>&2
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
rem Suggested commands use the short name if the PATH leads to this launcher.
set "typed=%~0"
for %%p in (orrery.cmd) do if /i "%%~$PATH:p"=="%~f0" set "typed=orrery"
rem The JVM's own warnings would go to standard output, which is for results.
"%java%" %collector% -XX:-OmitStackTraceInFastThrow -Xlog:disable -Xlog:all=error:stderr "-Dorrery.command=%typed%" -cp "%jar%" dev.orrery.scenarios.cli.Orrery %*
exit /b %errorlevel%

rem Sets the variable java to the given program, if that is Java 25 or later.
:try_java
set "major=0"
for /f "tokens=2,3" %%u in ('call "%~1" -version 2^>^&1') do if "%%u"=="version" for /f "delims=.- " %%m in ("%%~v") do set "major=%%m"
if %major% geq 25 set "java=%~1"
exit /b 0

:no_java
echo orrery: Java 25 or later is required; set JAVA_HOME, or install it from https://adoptium.net 1>&2
exit /b 70

:no_maven
echo orrery: Maven 3.10 or later is required to build the program: https://maven.apache.org/install.html 1>&2
exit /b 70
