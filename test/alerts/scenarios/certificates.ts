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

export const certificateScenarios = [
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
