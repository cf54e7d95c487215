/** The plugin takes its credentials from the pod template, and sends them only to the pods that reference them. */
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import { setNameOf } from '../../membership/diagnose/pods/not-running.ts';
import { eligiblePods } from '../inspect/inspect.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { RefusedError } from '../io/outcome.ts';

/** Undefined unless a restart would wait for Ready pods that it never queries. */
export function oldCredentialsRefusal({ snapshot, given, discovered }: Inspection): RefusedError | undefined {
  const { unreached } = eligiblePods(snapshot, given.named, discovered.credentials);
  const pods = [...snapshot.pods.values()].filter(
    ({ name, ready, terminating }) => unreached.has(name) && ready && !terminating,
  );
  const [first] = pods;
  if (!first) return undefined;
  return new RefusedError(
    sentences(
      `Waiting cannot help, because the pod template has other credentials than ${someOf(pods.map(({ name }) => name))}.`,
      unreached.get(first.name),
      'If old and new pods accept the same credentials, name them with --client-cert-secret, --ca-secret, --password-secret or --token-secret.',
      step(
        { kind: 'UseRollingUpdate', namespace: snapshot.namespace, statefulSet: setNameOf(first.name) },
        {
          condition: 'Otherwise',
          lead: 'accept an outage, and hand the update to Kubernetes with',
          tail: '. If the disruption guard then holds it, bypass the guard (docs/guides/tls-and-auth.md).',
        },
        'MayLoseQuorum',
      ),
    ),
  );
}
