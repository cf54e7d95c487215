#!/usr/bin/env node
/** The npm package's command. Reports a Node.js version that is too old, instead of failing on a missing feature. */
const oldest = 24;

if (Number.parseInt(process.versions.node, 10) >= oldest) {
  void import('./main.ts');
} else {
  const found = `found ${process.version} at ${process.execPath}`;
  process.stderr.write(`raftcluster-operator: Node.js ${oldest} or newer is required, ${found}\n`);
  process.exitCode = 1;
}
