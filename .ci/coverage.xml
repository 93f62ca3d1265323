<?xml version="1.0" encoding="utf-8"?>
<!-- Limits .ci/coverage to the packages, without their generated code. -->
<Configuration>
  <CodeCoverage>
    <ModulePaths>
      <Include>
        <ModulePath>.*[/\\]Failover(\.Core|\.AspNetCore|\.Cli|\.Testing)?\.dll$</ModulePath>
      </Include>
    </ModulePaths>
    <Sources>
      <Exclude>
        <Source>.*\.g\.cs$</Source>
      </Exclude>
    </Sources>
  </CodeCoverage>
</Configuration>
