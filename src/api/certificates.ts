import { z } from 'zod';

import { limits } from './limits.ts';
import { time } from './status-values.ts';

/** Characters of a subject. X.509 allows 64 in a common name. */
export const longestSubject = 64;

const certificate = z.object({
  role: z.enum(['Server', 'CA', 'Client']).meta({
    description:
      "Server: a pod's own certificate. CA: an intermediate or root CA that it depends on. Client: the certificate " +
      'in spec.admin.clientCertificateSecretRef, or its chain.',
  }),
  subject: z.string().max(longestSubject).optional().meta({ description: 'The common name, if it is known.' }),
  pod: z.string().max(limits.objectName).optional().meta({ description: 'A pod that serves it. Only for Server.' }),
  notAfter: time.meta({ description: 'When it expires.' }),
  state: z.enum(['Valid', 'Expiring', 'Expired']).meta({
    description: 'Valid, Expiring (in the last twelfth of its lifetime, and at most 28 days) or Expired.',
  }),
});

export const certificates = z.array(certificate).max(3).meta({
  description: 'For each role, the TLS certificate that needs renewal first. Absent if none is known.',
});

export type CertificateStatus = z.output<typeof certificate>;

/** The certificates that are expired or expiring, the expired ones first. */
export function dueCertificates(all: readonly CertificateStatus[] = []): readonly CertificateStatus[] {
  return (['Expired', 'Expiring'] as const).flatMap((due) => all.filter(({ state }) => state === due));
}
