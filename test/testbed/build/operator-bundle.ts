import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const ROOT = join(import.meta.dirname, '..', '..', '..');

/** The path of the operator's bundle. It is rebuilt first, unless `BUNDLE=fresh` says that was just done. */
export async function operatorBundle(checkout = ROOT): Promise<string> {
  if (process.env['BUNDLE'] !== 'fresh') {
    await promisify(execFile)(process.execPath, ['scripts/build.ts'], { cwd: checkout });
  }
  return join(checkout, 'dist', 'operator.js');
}
