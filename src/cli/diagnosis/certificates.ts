import { evidenceOf } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import { certificateAdvice } from '../../api/advice/certificates.ts';
import { dueCertificates } from '../../api/certificates.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { found } from './findings.ts';

export function hasExpiredCertificate({ certificates = [] }: RaftClusterStatus): boolean {
  return certificates.some(({ state }) => state === 'Expired');
}

/** For the summary, which is all that `scan` shows. It does not change the verdict. */
export function expiryWarning({ certificates = [] }: RaftClusterStatus): readonly string[] {
  const [first] = certificates.flatMap(({ state, notAfter }) => (state === 'Expiring' ? notAfter : [])).toSorted();
  return first === undefined ? [] : [`A certificate expires on ${first.slice(0, 10)}.`];
}

/** The expired and expiring certificates, except those whose expiry a pod's error has given already. */
export function certificateFindings(
  { certificates }: RaftClusterStatus,
  causes: readonly Finding[],
): readonly Finding[] {
  const errors = causes.flatMap(evidenceOf);
  return dueCertificates(certificates)
    .filter(({ notAfter, state }) => state !== 'Expired' || !errors.some(({ text }) => text.includes(notAfter)))
    .map((certificate) => found('Remark', 'CertificateDue', certificateAdvice(certificate)));
}
