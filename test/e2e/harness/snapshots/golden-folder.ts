import { fileURLToPath } from 'node:url';

/** The golden files of the process test bed. */
export const goldenFolder = fileURLToPath(new URL('../../golden', import.meta.url));
