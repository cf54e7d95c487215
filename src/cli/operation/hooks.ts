import { someOf } from '../../api/text.ts';
import type * as k8s from '../../kube/models.ts';
import type { Workload } from '../discover/workloads.ts';
import { listAt, textAt } from '../kube/api.ts';
import type { Pod } from '../kube/snapshot.ts';

export const hookRefusal =
  'A preStop hook may remove members. If it does not, or the start script adds them again, pass --allow-prestop-hook.';

/** One warning for each preStop hook that may remove its member. Running pods keep the hook that they were created with. */
export function hookWarnings(pods: readonly Pod[], group: readonly Workload[]): readonly string[] {
  const found = pods.flatMap(({ name, spec, ownerUid }) => {
    const server = group.find(({ set }) => set.uid === ownerUid)?.container.name;
    return hooksIn(spec, server).map((hook) => ({ name, hook }));
  });
  return [...Map.groupBy(found, ({ hook }) => hook)].map(
    ([hook, each]) =>
      `Warning: ${hook} (${someOf(each.map(({ name }) => name))}). ` +
      'A pod whose member is removed rejoins only if its start script adds the member again.',
  );
}

/** How the clients and APIs of the supported stores spell a removal. */
const removal = /\bmember[\s/]+remove\b|\b(?:remove-peer|peer-remove)\b|\/remove\b|(?<![a-z])DELETE\b/;

/** Never quotes a whole command, which may contain a password. */
export function hooksIn(podSpec: k8s.PodSpec | undefined, server: string | undefined): readonly string[] {
  const containers = [...listAt(podSpec, 'containers'), ...listAt(podSpec, 'initContainers')];
  const own = containers.find((each) => each.name === server);
  return containers.flatMap((container) => {
    const hook = container.lifecycle?.preStop;
    if (hook === undefined || hook.sleep !== undefined) return [];
    const subject = `The preStop hook of container ${textAt(container, 'name')}`;
    const command = listAt(hook, 'exec', 'command').join(' ');
    const phrase = removal.exec(command)?.[0].replace(/\s+/, ' ');
    if (phrase !== undefined) return `${subject} runs \`${phrase}\``;
    // Proxies and log shippers have hooks of their own, and no client of the store.
    const isSidecar = own !== undefined && container.image !== own.image;
    if (isSidecar || onlyStops(command)) return [];
    const script = command.split(/[\s;]/).find((word) => /^[-\w./]{1,200}\.sh$/.test(word));
    return `${subject} ${script === undefined ? '' : `runs ${script}, which `}may remove its member`;
  });
}

/** Whether a command only waits or signals the server, as the hooks of most charts do. */
function onlyStops(command: string): boolean {
  const harmless =
    /^(?:[\w/]*\/)?(?:sleep|kill|killall|pkill|test|true|nats-server (?:-sl|--signal))(?:[ =][^$`<(]*)?$/;
  return command
    .replace(/^(?:[\w/]*\/)?(?:ba)?sh -\w*c /, '')
    .replaceAll(/\$\((?:pidof|pgrep|cat) [-\w./ ]+\)/g, 'PID')
    .trim()
    .split(/[;&|\n]+/)
    .every((step) => harmless.test(step.trim()));
}
