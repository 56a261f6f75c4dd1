<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The rules for new Java files. None limits the length of a file or a method. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>

  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="LineLength">
    <property name="max" value="120"/>
  </module>

  <module name="TreeWalker">
    <!-- Imports -->
    <module name="AvoidStarImport"/>
    <module name="RedundantImport"/>
    <module name="UnusedImports"/>

    <!-- Names -->
    <module name="ConstantName"/>
    <module name="MemberName"/>
    <module name="MethodName"/>
    <module name="ParameterName"/>
    <module name="TypeName">
      <property name="format" value="^(?!.*(Manager|Helpers?|Utils?|Impl)$)[A-Z][a-zA-Z0-9]*$"/>
      <message key="name.invalidPattern"
               value="Name ''{0}'' for what it is, in UpperCamelCase: no Manager, Helper, Util or Impl."/>
    </module>

    <!-- Layout -->
    <module name="LeftCurly"/>
    <module name="ModifierOrder"/>
    <module name="NeedBraces"/>
    <module name="OneStatementPerLine"/>
    <module name="OneTopLevelClass"/>

    <!-- Likely mistakes -->
    <module name="EmptyCatchBlock">
      <!-- No comment matches this: a comment does not handle an exception. -->
      <property name="commentFormat" value="(?!)"/>
    </module>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="FallThrough"/>
    <module name="StringLiteralEquality"/>
    <module name="SuppressWarnings">
      <property name="format" value="^(unchecked|rawtypes|all)$"/>
    </module>

    <!-- Nothing unfinished or unexplained -->
    <module name="MissingJavadocType">
      <property name="tokens" value="CLASS_DEF, ENUM_DEF, INTERFACE_DEF, RECORD_DEF, ANNOTATION_DEF"/>
      <property name="id" value="typeJavadoc"/>
    </module>
    <module name="SuppressionXpathSingleFilter">
      <!-- A nested type, such as one record of a sealed interface, is explained by the type around it. -->
      <property name="id" value="typeJavadoc"/>
      <property name="query" value="//OBJBLOCK//*"/>
    </module>
    <module name="TodoComment">
      <property name="format" value="\b(TO[D]O|FIX[M]E|XXX)\b"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="new UnsupportedOperationException\(\)"/>
      <property name="message" value="Say what is not supported."/>
    </module>
  </module>
</module>
