<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Few rules, for new files: they catch mistakes that compile, and keep what the files have in common, so that changes merge and
     differences mean something. A rule that finds nothing of worth is taken out. -->
<module name="Checker">
  <property name="basedir" value="${root}"/>
  <!-- A file that has passed is not parsed again until it or these rules change. -->
  <property name="cacheFile" value="${root}/target/checkstyle.cache"/>

  <!-- text -->
  <module name="FileTabCharacter"><property name="eachLine" value="true"/>
    <message key="containsTab" value="A tab: indent with spaces, and write \t in a text."/></module>
  <module name="RegexpSingleline"><property name="format" value="\s$"/><property name="message" value="Remove the spaces at the end of the line."/></module>
  <module name="NewlineAtEndOfFile"/>
  <module name="LineLength"><property name="max" value="200"/>
    <property name="ignorePattern" value="^ *(\+ )?[&quot;{]"/> <!-- a row of data -->
    <message key="maxLineLen" value="The line has {1} characters: break it, {0} is the most."/></module>
  <module name="RegexpMultiline"><property name="format" value="^ *((\} )?else |)((if|for|while) \(.*\)|else)\n(?! *([&amp;|?:.+)&lt;>=]|instanceof ))"/>
    <property name="message" value="A body on a line of its own needs braces."/></module>

  <!-- a longer method says why: see MethodLength -->
  <module name="TreeWalker">
    <module name="SuppressWithNearbyCommentFilter">
      <property name="commentFormat" value="Long because: \S"/><property name="checkFormat" value="MethodLength"/><property name="influenceFormat" value="3"/>
    </module>
    <module name="MethodLength"><property name="max" value="90"/>
      <message key="maxLen.method" value="{2} has {0} lines, more than {1}: divide it, or write above it // Long because: and the reason."/></module>

    <!-- imports: static ones first, each group in the order of the alphabet -->
    <module name="AvoidStarImport"><property name="excludes" value="io.minos.etcd.api"/></module> <!-- messages, dozens in one file -->
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="CustomImportOrder">
      <property name="customImportOrderRules" value="STATIC###THIRD_PARTY_PACKAGE"/><property name="sortImportsInGroupAlphabetically" value="true"/>
    </module>

    <!-- declarations -->
    <module name="OneTopLevelClass"/>
    <module name="ModifierOrder"/>
    <module name="RedundantModifier"/>
    <module name="MultipleVariableDeclarations"/>

    <!-- mistakes that compile -->
    <module name="EmptyBlock"><property name="option" value="text"/>
      <property name="tokens" value="LITERAL_CATCH, LITERAL_FINALLY, LITERAL_IF, LITERAL_ELSE, LITERAL_SWITCH"/>
      <message key="block.noStmt" value="An empty {0}: say in a comment why nothing is done."/>
      <message key="block.empty" value="An empty {0}: say in a comment why nothing is done."/></module>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="StringLiteralEquality"/>
    <module name="FallThrough"/>
    <module name="InnerAssignment"/>
    <module name="UnusedLocalVariable"/>
  </module>
</module>
