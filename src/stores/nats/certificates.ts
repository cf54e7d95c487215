import { parseTime } from '../../ports/wall-time.ts';
import type { ReportedCertificate } from '../common/driver.ts';
import type { Server } from './monitor.ts';

/**
 * The certificates of the client port and of the routes, as far as this version reports them. Routes that are open survive
 * their certificate, but a restarted server cannot rejoin.
 */
export function certificatesOf(server: Server): readonly ReportedCertificate[] {
  const loadedAt = wallOf(server.config_load_time);
  const ends = [server.tls_cert_not_after, server.cluster.tls_cert_not_after].map(wallOf);
  // A build that does not omit Go's zero time shows the year 1 for a port without TLS.
  return ends.filter((notAfter) => notAfter > 0).map((notAfter) => ({ loadedAt, notAfter }));
}

function wallOf(time = ''): number {
  return parseTime(time) ?? 0;
}
