/** What to do when the pods refuse the plugin's credentials, or it has none. */
import { sh } from '../../api/shell.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { someOf } from '../../api/text.ts';
import type { ReadResult } from '../../membership/model/evidence.ts';
import { podName } from '../../membership/model/observation.ts';
import { profiles } from '../discover/stores.ts';
import { describeSource } from '../discover/values.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { storeWords, withoutLogin } from '../io/printed-commands.ts';
import type { StoreArguments } from '../io/printed-commands.ts';

/** `retry` is the subcommand that the user runs next, with its own flags. */
export function accessAdvice(inspection: Inspection, retry: readonly string[]): readonly string[] {
  const { context, readErrors, discovered } = inspection;
  const results = [...context.raft.newest.values()].map(({ result }) => result);
  const isRefused = results.some(isRefusal);
  const failsTls = results.some((result) => result.kind === 'failed' && result.failure === 'tls');
  if (readErrors.length > 0) return isRefused || failsTls ? readErrors : [];
  if (!isRefused) return [];
  const outside = outsiderNote(inspection);
  if (outside !== undefined) return [outside];
  const [{ set, type }] = discovered.group;
  const { certificate, token, password } = discovered.credentials;
  const given = withEverySet(inspection);
  const command = (verb: readonly string[], store: StoreArguments) =>
    sh`kubectl raft ${verb} ${storeWords(store)} -n ${set.namespace}`;
  const withoutCertificate = { ...given, flags: { ...given.flags, clientCertSecret: undefined } };
  const hasCommonName = results.some(
    (result) => result.kind === 'failed' && result.message.includes('CommonName of client'),
  );
  if (certificate && hasCommonName)
    return [
      `The client certificate in ${describeSource(certificate.source)} has a common name, which etcd rejects whatever the ` +
        `password. Issue one without a common name from the same CA, and name it: ${command(retry, withoutCertificate)} --client-cert-secret=NAME` +
        (password ? '' : ' --password-secret=NAME'),
    ];
  const again = command(retry, withoutLogin(given));
  const logged = token ? undefined : loggedTokenAdvice(inspection, again);
  if (logged !== undefined) return [logged];
  const { auth }: Store = stores[type];
  const flag = auth.password ? '--password-secret' : '--token-secret';
  const named = `${again} ${flag}=NAME[:KEY]`;
  // No chart of these stores provides a token, and `init` prints the commands that create one.
  if (auth.kubernetes === true && !token && !password && retry[0] !== 'init')
    return [
      `To see how to create a token, run \`${command(['init'], withoutLogin(given))}\`. If you have one, name it: \`${named}\`.`,
    ];
  return [`Name valid credentials: \`${named}\`.`];
}

/** A credential that a flag names goes only to the StatefulSets on the same command line, so all of them are named. */
export function withEverySet({ given, discovered, skipped }: Inspection): StoreArguments {
  const sets = discovered.group.map(({ set }) => set.name);
  return { ...given, named: [...new Set([...sets, ...given.named, ...skipped])] };
}

/** Other credentials are no remedy if only non-members refuse them, such as an Arc compactor with a token of its own. */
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

/** The token passes only through pipes, so it reaches no process list and no shell history. */
function loggedTokenAdvice({ discovered }: Inspection, again: string): string | undefined {
  const [{ set, type, container }] = discovered.group;
  const { loggedToken } = profiles[type];
  if (loggedToken === undefined) return undefined;
  const [pod, secret] = [podName(set.name, set.start), `${set.name}-token`];
  const store = [
    sh`kubectl logs -n ${set.namespace} ${pod} -c ${container.name}`,
    sh`sed -n ${String.raw`s/.*${loggedToken.label}\([-_=A-Za-z0-9]*\).*/\1/p`}`,
    sh`kubectl create secret generic ${secret} -n ${set.namespace} --from-file=token=/dev/stdin`,
  ].join(' | ');
  return (
    `The pod template has no token, so ${stores[type].name} generated one and logged it at the first start of ${pod} ` +
    `(${loggedToken.page}). To copy it into a Secret, run \`${store}\`. Then run \`${again} --token-secret=${secret}\`.`
  );
}
