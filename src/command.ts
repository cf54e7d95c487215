#!/usr/bin/env node
/** The command of the npm package. A Node.js that is too old it names, rather than fail at the first thing that is missing. */
const oldest = 24;

if (Number.parseInt(process.versions.node, 10) >= oldest) {
  void import('./main.ts');
} else {
  const found = `found ${process.version} at ${process.execPath}`;
  process.stderr.write(`raftcluster-operator: Node.js ${oldest} or newer is required, ${found}\n`);
  process.exitCode = 1;
}
