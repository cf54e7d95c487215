import { X509Certificate } from 'node:crypto';

/** When the first certificate in `pem` ends, in wall-clock milliseconds; `undefined`: there is none that can be read. */
export function certificateExpiry(pem: string): number | undefined {
  try {
    return new X509Certificate(pem).validToDate.getTime();
  } catch {
    return undefined;
  }
}
