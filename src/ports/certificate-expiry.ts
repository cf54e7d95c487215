import { X509Certificate } from 'node:crypto';

/** The expiry of the first certificate in `pem`, in wall-clock milliseconds. Undefined if it cannot be parsed. */
export function certificateExpiry(pem: string): number | undefined {
  try {
    return new X509Certificate(pem).validToDate.getTime();
  } catch {
    return undefined;
  }
}
