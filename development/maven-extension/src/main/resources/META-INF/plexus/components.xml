<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven 3.8 cannot read the annotations of a class for Java 21. -->
<component-set>
  <components>
    <component>
      <role>org.apache.maven.eventspy.EventSpy</role>
      <role-hint>side-by-side</role-hint>
      <implementation>dev.tidings.maven.SideBySide</implementation>
    </component>
  </components>
</component-set>
