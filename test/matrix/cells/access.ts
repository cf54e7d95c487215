/** Certificates and credentials that stop working. */
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';

/** Seconds. A busy machine may need a longer one to become healthy before the end. */
const LIFETIMES = [30, 60, 120];
const NEW_CREDENTIALS = { kind: 'credentials', secret: 'same' } as const;

export const accessFailures: Readonly<Record<string, Failure>> = {
  'expired-certificate': () => expiredCertificate,
  'replaced-certificate': () => replacedCertificate,
  'wrong-credentials': () => wrongCredentials,
};

const expiredCertificate: Scenario = {
  options: { tls: true },
  fail: expire,
  canWrite: false,
  disablesVoter: false,
  cause: [/certificate[^.]* expired/i],
  alerts: ['RaftClusterCertificateExpired'],
  remedy: {
    title: 'renew and load',
    advice: /\brenew/i,
    apply: async (subject) => {
      subject.twin.store.certificates.renew();
      await subject.publish();
      subject.reload();
      // Arc reads its certificate only at startup.
      if (subject.name === 'arc') await subject.tick({ do: 'release', release: 1, template: 'good' });
    },
  },
};

/** The Secret gets a new CA and certificate. New clients read it, but nothing restarts the servers. */
const replacedCertificate: Scenario = {
  options: { tls: true },
  fail: (subject) => publishCa(subject, 'second'),
  canWrite: false,
  disablesVoter: false,
  // The operator reads an unchanged Secret again after five minutes.
  detection: 320,
  cause: [/certificate/i, /\bCA\b|trust|authority/],
  alerts: ['RaftClusterStateUnknown', 'RaftClusterStalled'],
  remedy: {
    title: 'restore the Secret',
    advice: /restore the (previous|old)/i,
    apply: (subject) => publishCa(subject, 'first'),
  },
};

/** The operator's Secret gets a token or password that the store does not know. */
const wrongCredentials: Scenario = {
  options: { password: true },
  fail: async (subject) => {
    await subject.tick({ do: 'fail', failure: NEW_CREDENTIALS });
    await reconcile(subject);
  },
  canWrite: true,
  disablesVoter: false,
  cause: [/credentials|token|password|login/i, /reject|refus|invalid|denied/i],
  alerts: ['RaftClusterStateUnknown', 'RaftClusterStalled'],
  remedy: {
    title: 'restore the Secret',
    advice: /Secret/,
    apply: (subject) => subject.tick({ do: 'recover', failure: NEW_CREDENTIALS }),
  },
};

/** Restarts the pods on a short-lived certificate, so that it expires while the operator's connections are open. */
async function expire(subject: Subject): Promise<void> {
  const { site, store, client } = subject.twin;
  for (const lifetime of LIFETIMES) {
    const notAfter = new Date(Date.now() + lifetime * 1000);
    const hasExpired = () => Date.now() > notAfter.getTime();
    store.certificates.renew(notAfter);
    await subject.twin.recommit();
    await Promise.all(site.running().map(({ key }) => subject.agent.kill(key)));
    await subject.require('the restart to show', () => !subject.isHealthy);
    await reconcile(subject);
    await subject.wait(lifetime, () => subject.isHealthy || hasExpired());
    if (hasExpired()) continue;
    await subject.wait(lifetime + 30, () => !client.isServing);
    return;
  }
  throw new Error('the store was not healthy before its certificate expired');
}

function publishCa(subject: Subject, which: 'first' | 'second'): Promise<void> {
  subject.twin.store.certificates.useCa(which);
  return subject.publish();
}

/** Makes the operator read its Secrets now. */
async function reconcile(subject: Subject): Promise<void> {
  await subject.run(`kubectl raft reconcile ${subject.name} -n ${subject.twin.namespace}`);
}
