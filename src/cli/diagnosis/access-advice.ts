/** What to do when the pods refuse the plugin's credentials, or it has none. */
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { someOf } from '../../api/text.ts';
import type { ReadResult } from '../../membership/model/evidence.ts';
import { podName } from '../../membership/model/observation.ts';
import { profiles } from '../discover/stores.ts';
import { describeSource } from '../discover/values.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { storeWords, withoutLogin } from '../io/repeated-flags.ts';
import type { StoreArguments } from '../io/repeated-flags.ts';
import { found, orNoStep } from './findings.ts';

/** `retry` is the subcommand that the user runs next, with its own flags. */
export function accessFindings(
  inspection: Inspection,
  retry: readonly string[],
  outsiders: ReadonlySet<string>,
): readonly Finding[] {
  const { context, readErrors } = inspection;
  const results = [...context.raft.newest].flatMap(([pod, { result }]) => (outsiders.has(pod) ? [] : result));
  const isRefused = results.some(isRefusal);
  const failsTls = results.some((result) => result.kind === 'failed' && result.failure === 'tls');
  if (readErrors.length > 0) return isRefused || failsTls ? readErrorFindings(inspection, 'Access') : [];
  if (!isRefused) return [];
  const outside = outsiderNote(inspection);
  return [found('Access', 'AdminUnauthorized', outside ?? credentialAdvice(inspection, results, retry))];
}

/** Why credentials or certificates of the pod template were not used. Each message says what is missing. */
export function readErrorFindings({ readErrors }: Inspection, source: 'Access' | 'Data'): readonly Finding[] {
  return readErrors.map((message) =>
    orNoStep(found(source, 'QueryFailed', message), 'The plugin can advise more once it may read these credentials.'),
  );
}

function credentialAdvice(inspection: Inspection, results: readonly ReadResult[], verb: readonly string[]): Message {
  const { group, credentials } = inspection.discovered;
  const [{ set, type }] = group;
  const { namespace } = set;
  const { certificate, token, password } = credentials;
  const given = withEverySet(inspection);
  const hasCommonName = results.some(
    (result) => result.kind === 'failed' && result.fact?.kind === 'CommonNameRejected',
  );
  if (certificate && hasCommonName) {
    const store = storeWords({ ...given, flags: { ...given.flags, clientCertSecret: undefined } });
    return sentences(
      `The client certificate in ${describeSource(certificate.source)} has a common name, which etcd rejects whatever the password.`,
      step(
        { kind: 'NameClientCertificate', namespace, verb, store, needsPassword: !password },
        { lead: 'Issue one without a common name from the same CA, and name it:', form: 'bare', tail: '' },
      ),
    );
  }
  const again = { namespace, verb, store: storeWords(withoutLogin(given)) };
  const logged = token ? undefined : loggedTokenAdvice(inspection, again);
  if (logged !== undefined) return logged;
  const { auth }: Store = stores[type];
  const named = { kind: 'NameLogin', ...again, login: auth.password ? 'password' : 'token' } as const;
  // No chart of these stores provides a token, and `init` prints the commands that create one.
  if (auth.kubernetes === true && !token && !password && verb[0] !== 'init')
    return sentences(
      step({ kind: 'PrintManifest', namespace, store: again.store }, { lead: 'To see how to create a token, run' }),
      step(named, { condition: 'If you have one', lead: 'name it:' }),
    );
  return text`${step(named, { lead: 'Name valid credentials:' })}`;
}

/** A credential that a flag names goes only to the StatefulSets on the same command line, so all of them are named. */
export function withEverySet({ given, discovered, skipped }: Inspection): StoreArguments {
  const sets = discovered.group.map(({ set }) => set.name);
  return { ...given, named: [...new Set([...sets, ...given.named, ...skipped])] };
}

/** Other credentials are no remedy if only non-members refuse them. */
function outsiderNote({ context: { raft, state }, status }: Inspection): string | undefined {
  const refusing = [...raft.newest].flatMap(([pod, { result }]) => (isRefusal(result) ? pod : []));
  const absent = new Set(status.absentees?.map(({ pod }) => pod));
  if (!state.leader || !refusing.every((pod) => absent.has(pod))) return undefined;
  return (
    `The leader accepts these credentials, and lists no member for ${someOf(refusing)}. ` +
    'A pod that runs outside the cluster, or has not joined yet, may not know them.'
  );
}

function isRefusal(result: ReadResult): boolean {
  return result.kind === 'failed' && ['unauthorized', 'forbidden'].includes(result.failure);
}

function loggedTokenAdvice(
  { discovered }: Inspection,
  again: { readonly namespace: string; readonly verb: readonly string[]; readonly store: readonly string[] },
): Message | undefined {
  const [{ set, type, container }] = discovered.group;
  const { loggedToken } = profiles[type];
  if (loggedToken === undefined) return undefined;
  const [pod, secret] = [podName(set.name, set.start), `${set.name}-token`];
  return sentences(
    `The pod template has no token, so ${stores[type].name} generated one and logged it at the first start of ${pod} (${loggedToken.page}).`,
    step(
      {
        kind: 'CopyLoggedToken',
        namespace: set.namespace,
        pod,
        container: container.name,
        label: loggedToken.label,
        secret,
      },
      { lead: 'To copy it into a Secret, run' },
    ),
    step({ kind: 'UseTokenSecret', ...again, secret }, { lead: 'Then run', isSequel: true }),
  );
}
