import { describeCertificate, dueCertificates } from '../../api/certificates.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';

export function hasExpiredCertificate({ certificates = [] }: RaftClusterStatus): boolean {
  return certificates.some(({ state }) => state === 'Expired');
}

/** For the summary, which is all that `scan` shows. It does not change the verdict. */
export function expiryWarning({ certificates = [] }: RaftClusterStatus): readonly string[] {
  const [first] = certificates.flatMap(({ state, notAfter }) => (state === 'Expiring' ? notAfter : [])).toSorted();
  return first === undefined ? [] : [`A certificate expires on ${first.slice(0, 10)}.`];
}

/** The expired and expiring certificates that no cause names already. */
export function certificateNotes({ certificates }: RaftClusterStatus, causes: readonly string[]): readonly string[] {
  return dueCertificates(certificates)
    .filter(({ notAfter }) => !causes.some((cause) => cause.includes(`expired at ${notAfter}`)))
    .map(describeCertificate);
}
