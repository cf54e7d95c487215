import { certificateStatusOf } from '../../../src/controller/admin/certificate-dates.ts';
import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const server = { certificate: 'server' };
const expiring = scenariosOf('RaftClusterCertificateExpiring', { ...ofCluster('warning'), ...server });
const expired = scenariosOf('RaftClusterCertificateExpired', { ...ofCluster('critical'), ...server });

/** Time starts at the Unix epoch, so an expiry of 1200 is after 20 minutes. */
const certificate = (expiry: string, isExpiring: string, labels = server, pod?: string) => [
  reports('certificate_expiration_timestamp_seconds', expiry, labels, pod),
  reports('certificate_expiring', isExpiring, labels, pod),
];

const overdueCa = certificate('86400x90', '1x90', { certificate: 'ca' });

const day = 86_400_000;

/**
 * The operator's metrics on a CA of 8736h, just before the renewed one reaches it. That takes up to 80 days, until cert-manager
 * next renews the servers' certificate. Both are as in the documentation of NATS.
 */
function renewedCa(daysBefore: number, lag = 80) {
  const notAfter = (daysBefore - lag) * day;
  const status = certificateStatusOf(
    { role: 'CA', subject: 'ca', notBefore: notAfter - 364 * day, notAfter, seenAt: 0 },
    0,
  );
  const series = certificate(`${notAfter / 1000}x90`, `${Number(status?.state !== 'Valid')}x90`, { certificate: 'ca' });
  return { series, labels: { certificate: 'ca' } };
}

export const certificateScenarios = [
  expiring('fires for a CA with renewBefore: 240h, even if it is loaded at once', {
    ...renewedCa(10, 0),
    firesAt: ['5m'],
  }),
  expiring('fires for a CA whose renewal reaches the servers too late', { ...renewedCa(100), firesAt: ['5m'] }),
  expiring('is silent about that CA without renewBefore, as the runbook advises', {
    ...renewedCa(364 / 3),
    silentAt: ['5m', '30m'],
  }),
  expiring('fires after five minutes, and ends when the certificate has expired', {
    series: certificate('1200x90', '1x90'),
    silentAt: ['4m30s', '26m'],
    firesAt: ['5m', '20m', '24m'],
    annotations: {
      summary: 'The server certificate of RaftCluster db/arc expires soon.',
      description:
        'The certificate expires at 1970-01-01 00:20:00 +0000 UTC, and was not renewed in time. Run `kubectl raft status arc -n db` to see the certificate, and renew it.',
      runbook: 'docs/runbooks/certificate-expiring.md',
    },
  }),
  expiring('is silent about a short-lived certificate that is renewed in time', {
    series: certificate('1200x26 2000x26 2800x26', '0x90'),
    silentAt: ['5m', '12m', '30m'],
  }),
  expiring('fires only for the certificate that is overdue', {
    series: [...certificate('86400x90', '0x90'), ...overdueCa],
    labels: { certificate: 'ca' },
    firesAt: ['5m'],
  }),
  expiring('keeps firing through a failover', {
    series: [
      ...certificate('86400x20 stale', '1x20 stale'),
      ...certificate('_x23 86400x40', '_x23 1x40', server, 'operator-b'),
    ],
    firesAt: ['10m', '11m', '12m', '20m'],
  }),
  expired('fires a minute after the expiry', {
    series: certificate('1200x90', '1x90'),
    silentAt: ['10m', '21m'],
    firesAt: ['21m30s', '40m'],
    annotations: {
      summary: 'The server certificate of RaftCluster db/arc has expired.',
      description:
        'New connections that depend on the certificate fail, although open ones may still work. Run `kubectl raft status arc -n db` to see the certificate, and renew it.',
      runbook: 'docs/runbooks/certificate-expired.md',
    },
  }),
  expired('is silent about a certificate that was not seen overdue', {
    series: [...certificate('1200x90', '0x90'), ...overdueCa],
    silentAt: ['25m', '40m'],
  }),
  expired('keeps firing through a failover', {
    series: [
      ...certificate('10x20 stale', '1x20 stale'),
      ...certificate('_x23 10x40', '_x23 1x40', server, 'operator-b'),
    ],
    firesAt: ['10m', '11m', '12m', '20m'],
  }),
];
