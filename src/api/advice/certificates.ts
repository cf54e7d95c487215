import type { CertificateStatus } from '../certificates.ts';
import { render } from './message.ts';
import type { Message } from './message.ts';
import { step } from './step.ts';
import { evidence, sentences, text } from './text.ts';

/** The state of an expired or expiring certificate, and the remedy, as sentences. */
export function describeCertificate(due: CertificateStatus): string {
  return render(certificateAdvice(due));
}

export function certificateAdvice({ role, subject, pod, notAfter, state }: CertificateStatus): Message {
  const name = sentences(
    `The ${nouns[role]}`,
    subject && text`"${evidence('the certificate', subject)}"`,
    pod && `of pod ${pod}`,
  );
  const [verb, runbook] = state === 'Expired' ? ['expired', runbooks.expired] : ['expires', runbooks.expiring];
  const renew = step({ kind: 'RenewCertificate' }, { lead: `${remedies[role]}: see ${runbook}` });
  return text`${name} ${verb} at ${notAfter}. ${renew}`;
}

const nouns = { Server: 'server certificate', CA: 'CA certificate', Client: 'client certificate' } as const;

const remedies = {
  Server: 'Renew it, and make the store load it',
  CA: 'Renew or replace it in the store and in every client',
  Client: 'Renew it in its Secret',
} as const;

const runbooks = {
  expiring: 'docs/runbooks/certificate-expiring.md',
  expired: 'docs/runbooks/certificate-expired.md',
} as const;
