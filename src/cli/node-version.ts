/** Imported first, so that an old Node.js gets a clear error before it fails on a missing feature. */
const oldest = 24;

if (Number.parseInt(process.versions.node, 10) < oldest) {
  process.stderr.write(`error: Node.js ${oldest} or newer is required, found ${process.version}\n`);
  process.exit(2);
}
