import { longestSubject } from '../../api/certificates.ts';
import type { CertificateStatus } from '../../api/certificates.ts';
import { printable } from '../../api/text.ts';
import { endOf } from '../../ports/certificates.ts';
import type { Certificate } from '../../ports/certificates.ts';
import type { Handshake } from '../../ports/http.ts';
import { formatTime } from '../../ports/wall-time.ts';

/** A certificate that connections to a store depend on. Times are wall-clock milliseconds. */
export interface Dependency extends Pick<Certificate, 'subject' | 'notBefore' | 'notAfter'> {
  readonly role: CertificateStatus['role'];
  /** When it was last seen in use. It may have been renewed since. */
  readonly seenAt: number;
}

/** Below the 30 days that are a common setting for automatic renewal. */
const longestWarning = 28 * 86_400_000;

/**
 * When a certificate's renewal counts as overdue. cert-manager renews with a third of the lifetime left, its manual's
 * example with a sixth, and Vault Agent with a tenth.
 */
export function overdueAt({ notBefore, notAfter }: Dependency): number {
  return notAfter - Math.min((notAfter - notBefore) / 12, longestWarning);
}

/**
 * The certificates of a handshake up to the first one in `trusted`. Other CAs of a bundle do not matter, and of several
 * editions of one CA only the last does.
 */
export function dependenciesOf(
  { chain, rejection }: Handshake,
  trusted: readonly Certificate[],
  seenAt: number,
): readonly Dependency[] {
  if (rejection !== undefined && rejection !== 'serverCertificateExpired') return [];
  const found: Dependency[] = [];
  for (const [index, certificate] of chain.entries()) {
    const editions = trusted.filter(({ identity }) => identity === certificate.identity);
    const [anchor] = editions.toSorted((a, b) => b.notAfter - a.notAfter);
    const { subject, notBefore, notAfter } = index === 0 ? certificate : (anchor ?? certificate);
    found.push({ role: index === 0 ? 'Server' : 'CA', subject, notBefore, notAfter, seenAt });
    if (anchor) break;
  }
  // A server may also send an expired certificate that verification did not need.
  return rejection === undefined ? found.filter((each) => each.role === 'Server' || endOf(each) > seenAt) : found;
}

/**
 * A certificate counts as overdue only if it was still in use by then. Undefined for one that has expired without being
 * seen that late, because it was probably renewed.
 */
export function certificateStatusOf(dependency: Dependency, now: number, pod?: string): CertificateStatus | undefined {
  const { role, subject, notAfter, seenAt } = dependency;
  const isOverdue = seenAt >= overdueAt(dependency);
  const isOver = now >= endOf(dependency);
  if (isOver && !isOverdue) return undefined;
  return {
    role,
    ...(subject !== '' && { subject: printable(subject.slice(0, longestSubject)) }),
    ...(role === 'Server' && pod !== undefined && { pod }),
    notAfter: formatTime(notAfter),
    state: isOver ? 'Expired' : isOverdue ? 'Expiring' : 'Valid',
  };
}

const roles = ['Server', 'CA', 'Client'] as const;
const urgency = { Expired: 0, Expiring: 1, Valid: 2 } as const;

/** For each role, the most urgent certificate. The choice does not depend on the order in which pods responded. */
export function mostUrgent(all: readonly CertificateStatus[]): CertificateStatus[] {
  const sorted = all.toSorted(
    (a, b) =>
      urgency[a.state] - urgency[b.state] ||
      compare(a.notAfter, b.notAfter) ||
      compare(b.subject, a.subject) ||
      compare(a.pod, b.pod),
  );
  return roles.flatMap((each) => sorted.find(({ role }) => role === each) ?? []);
}

function compare(a = '', b = ''): number {
  return Number(a > b) - Number(a < b);
}
