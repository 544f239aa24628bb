<?xml version="1.0" encoding="UTF-8"?>
<!-- Lints the source files that are new: all but those that older-files.txt lists. `mvn verify` calls it. -->
<project name="lint" basedir="../..">
  <property name="older" location=".ci/lint/older-files.txt"/>
  <property name="first" value="2c7440f"/> <!-- the commit with the first list -->

  <!-- The list only shrinks: each of its files exists, and was on the first list. -->
  <target name="list">
    <resourcelist id="listed"><file file="${older}"/></resourcelist>
    <pathconvert property="gone" pathsep="${line.separator}" setonempty="false">
      <restrict><resources refid="listed"/><not><exists/></not></restrict>
    </pathconvert>
    <fail if="gone">These files are gone: remove their lines from .ci/lint/older-files.txt.
${gone}</fail>
    <!-- a copy without history has nothing to compare with -->
    <exec executable="git" dir="${basedir}" outputproperty="then" errorproperty="unknown" resultproperty="git" failifexecutionfails="false">
      <arg value="show"/><arg value="${first}:.ci/lint/older-files.txt"/>
    </exec>
    <condition property="history"><equals arg1="${git}" arg2="0"/></condition>
  </target>

  <target name="first-list" depends="list" if="history">
    <!-- a file may move within its top directory, as long as it keeps its name -->
    <filterchain id="any-module"><tokenfilter>
      <replaceregex pattern="^([^/]+)/.*/" replace="\1/"/>
    </tokenfilter></filterchain>
    <resourcelist id="then"><propertyresource name="then"/><filterchain refid="any-module"/></resourcelist>
    <resourcelist id="now"><file file="${older}"/><filterchain refid="any-module"/></resourcelist>
    <pathconvert property="added" pathsep="${line.separator}" setonempty="false">
      <difference><union><resources refid="now"/><resources refid="then"/></union><resources refid="then"/></difference>
    </pathconvert>
    <fail if="added">Nothing is added to .ci/lint/older-files.txt: remove these lines, and mend what the linter finds in the files.
${added}</fail>
  </target>

  <!-- The formatter reads only the files that have changed since the layout last passed. A few files need it twice. -->
  <macrodef name="formatter">
    <attribute name="options"/>
    <attribute name="failure"/>
    <sequential>
      <apply executable="${java.home}/bin/java" dir="${basedir}" parallel="true" relative="true" skipemptyfilesets="true"
          outputproperty="unformatted" resultproperty="layout">
        <arg line="-XX:+UseSerialGC -Xms1500m -Xmn1g -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages"/>
        <arg line="--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED"/>
        <arg line="--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED"/>
        <arg line="--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED"/>
        <arg value="-cp"/><arg pathref="maven.plugin.classpath"/>
        <arg line="com.palantir.javaformat.java.Main --palantir --skip-reflowing-long-strings @{options}"/>
        <srcfile/>
        <fileset dir="${basedir}" includes="*/src/*/java/**/*.java,*/*/src/*/java/**/*.java" excludes="examples/**" excludesfile="${older}">
          <depend targetdir="target"><mergemapper to="formatted"/></depend>
        </fileset>
      </apply>
      <fail message="@{failure}${line.separator}${unformatted}">
        <condition><and><isset property="layout"/><not><equals arg1="${layout}" arg2="0"/></not></and></condition>
      </fail>
    </sequential>
  </macrodef>

  <target name="format">
    <formatter options="--replace" failure="The formatter cannot read these files."/>
  </target>

  <target name="layout" depends="first-list">
    <touch file="target/formatting" mkdirs="true" verbose="false"/>
    <formatter options="--dry-run --set-exit-if-changed" failure="These files are not formatted: run mvn -N antrun:run@format."/>
    <move file="target/formatting" tofile="target/formatted"/>
  </target>

  <!-- In a JVM of its own. Its time goes into a few loops of the parser, so the optimizing compiler pays. -->
  <target name="style" depends="layout">
    <apply executable="${java.home}/bin/java" dir="${basedir}" parallel="true" relative="true" skipemptyfilesets="true"
        outputproperty="findings" resultproperty="style">
      <arg line="-XX:+UseSerialGC -Xms1500m -Xmn1g -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages"/>
      <arg value="-Droot=${basedir}"/>
      <arg value="-cp"/><arg pathref="maven.plugin.classpath"/>
      <arg line="com.puppycrawl.tools.checkstyle.Main -c .ci/lint/checkstyle.xml"/>
      <srcfile/>
      <fileset dir="${basedir}" includes="*/src/**/*.java,*/*/src/**/*.java" excludesfile="${older}"/>
    </apply>
    <fail message="New source files break rules of .ci/lint/checkstyle.xml: mend these lines.${line.separator}${findings}">
      <condition><and><isset property="style"/><not><equals arg1="${style}" arg2="0"/></not></and></condition>
    </fail>
  </target>

  <!-- Error Prone's errors: compiles the new files once more, against the classes that are there. It reads the compiler's own
       classes, so that it gets a JVM to itself, which ends too soon for the optimizing compiler to pay. -->
  <target name="bugs">
    <mkdir dir=".ci/lint/target/classes"/>
    <!-- the findings go into the failure's message, since `mvn -q` hides what the compiler prints -->
    <record name=".ci/lint/target/findings.txt" action="start" loglevel="warn" emacsmode="true"/>
    <javac failonerror="false" errorProperty="bugs" srcdir="${basedir}" sourcepath="" includes="*/src/**/*.java,*/*/src/**/*.java" excludesfile="${older}"
        excludes="examples/**,**/target/**,**/resources/**,**/package-info.java" destdir=".ci/lint/target/classes"
        includeDestClasses="false" includeantruntime="false" release="25" encoding="UTF-8" nowarn="true" fork="true">
      <classpath>
        <dirset dir="${basedir}" includes="*/target/*classes,*/*/target/*classes" excludes=".ci/**,examples/**"/>
        <fileset dir="${basedir}" includes="scenarios/target/lib/*.jar,node/server/target/lib/*.jar" excludes="**/*-${version}.jar"/>
        <path refid="maven.test.classpath"/>
      </classpath>
      <compilerarg line="-proc:none -implicit:none -XDcompilePolicy=simple --should-stop=ifError=FLOW"/>
      <compilerarg value="-processorpath"/><compilerarg pathref="maven.plugin.classpath"/>
      <compilerarg value="-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:DefaultCharset:ERROR -Xep:InvalidParam:ERROR"/>
      <compilerarg line="-J-XX:TieredStopAtLevel=1 -J-XX:ReservedCodeCacheSize=240m -J-XX:+UseSerialGC -J-Xms1g"/>
      <compilerarg line="-J-XX:+IgnoreUnrecognizedVMOptions -J-XX:+UseTransparentHugePages"/>
      <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED -J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED"/>
      <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED -J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED"/>
      <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED -J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED"/>
      <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED -J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED"/>
      <compilerarg line="-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED -J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED"/>
    </javac>
    <record name=".ci/lint/target/findings.txt" action="stop"/>
    <loadfile property="findings" srcFile=".ci/lint/target/findings.txt" quiet="true"/>
    <fail if="bugs" message="Error Prone or the compiler found errors in new source files.${line.separator}${findings}"/>
  </target>
</project>
