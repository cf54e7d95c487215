/** A path inside the container, and the host folder or file behind it. */
export interface Mount {
  readonly mountPath: string;
  readonly hostPath: string;
}

/**
 * Replaces paths below a mount with their host paths, because nothing is really mounted here. A path is recognized at
 * the start of the text, or after white space or one of `= : , "'`. The longest mount wins.
 */
export function onHost(text: string, mounts: readonly Mount[]): string {
  if (mounts.length === 0) return text;
  const longestFirst = mounts.toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  const paths = longestFirst.map(({ mountPath }) => literal(mountPath.replace(/\/+$/, ''))).join('|');
  const pattern = new RegExp(String.raw`(?<=^|[=:,"'\s])(?:${paths})(?=$|[/:,;"'\s])`, 'g');
  return text.replaceAll(pattern, (found) => {
    const mount = mounts.find(({ mountPath }) => mountPath.replace(/\/+$/, '') === found);
    return mount?.hostPath ?? found;
  });
}

function literal(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}
