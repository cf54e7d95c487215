import { scriptVariable } from '../../api/stores.ts';
import type { Startup } from '../../membership/model/startup.ts';
import type { ContainerSpec } from '../common/container-spec.ts';
import { bitnamiMarker, bitnamiStartup, runsBitnamiScript } from './bitnami.ts';
import { runsSampleScript } from './sample.ts';

/**
 * Infers from a container's command and environment how it starts etcd. Undefined if it does not run etcd, or if that
 * depends on a script that is neither known nor declared, on a configuration file or on a ConfigMap.
 */
export function etcdStartup(container: ContainerSpec): Startup | undefined {
  if (isEtcdItself(container)) return shownStartup(container);
  const declared = declarations.get(container.env.get(scriptVariable));
  if (runsBitnamiScript(container)) return shownStartup(container) ?? declared;
  return declared ?? (runsEtcd(container) ? shownStartup(container) : undefined);
}

const declarations = new Map<string | undefined, Startup>([
  ['joins', { kind: 'addsItself', source: 'declared' }],
  ['repairs', { kind: 'repairsItself', source: 'declared' }],
]);

function shownStartup(container: ContainerSpec): Startup | undefined {
  if (overriding.some((name) => settingOf(name, container) !== undefined)) return undefined;
  if (runsSampleScript(container)) return { kind: 'addsItself', source: 'sample' };
  const state = settingOf('initial-cluster-state', container);
  const peers = namesIn(settingOf('initial-cluster', container));
  if (runsBitnamiScript(container)) return bitnamiStartup(container, peers);
  if (state === undefined && container.hasEnvFrom) return undefined;
  if (isEtcdItself(container)) {
    if (state === 'existing') return { kind: 'joinsFixedPeers', ...(peers && { peers }) };
    return state === undefined || state === 'new' ? { kind: 'bootstraps' } : undefined;
  }
  const text = container.argv.join(' ');
  // Such a script chooses at run time, so its settings do not show what this pod does.
  if (/\bexisting\b|\bmember\s+add\b/.test(text)) return undefined;
  const isDefaultState = state === undefined && (text === '' || text.includes('-initial-cluster'));
  // A script may still add a pod that the list does not name.
  return state === 'new' || isDefaultState ? { kind: 'bootstraps', ...(peers && { only: peers }) } : undefined;
}

/** Whether this is the etcd server's container rather than a sidecar. */
export function runsEtcd(container: ContainerSpec): boolean {
  return (
    isEtcdItself(container) ||
    container.env.has(bitnamiMarker) ||
    ['initial-cluster', 'initial-cluster-state', 'initial-advertise-peer-urls'].some(
      (name) => settingOf(name, container) !== undefined,
    )
  );
}

/** With any of these, etcd takes its peers from elsewhere. */
const overriding = ['config-file', 'discovery', 'discovery-srv', 'discovery-token'];

function isEtcdItself({ argv: [program = '', subcommand = '-'] }: ContainerSpec): boolean {
  // `etcd gateway` and `etcd grpc-proxy` are not members.
  return /(?:^|\/)etcd$/.test(program) && subcommand.startsWith('-');
}

/** The last value of a flag, else that of its environment variable. */
function settingOf(name: string, { argv, env }: ContainerSpec): string | undefined {
  const flag = new RegExp(String.raw`(?<![\w-])--?${name}(?:=|\s+)["']?([^\s"';]*)`, 'g');
  const fromFlag = [...argv.join(' ').matchAll(flag)].at(-1)?.[1];
  return fromFlag ?? env.get(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);
}

/** The member names in `name=url,name=url`. Undefined if a variable hides any of them. */
function namesIn(list: string | undefined): readonly string[] | undefined {
  const names = list?.split(',').flatMap((entry) => (entry.trim() === '' ? [] : entry.trim().replace(/=.*/, '')));
  return names?.length && names.every((name) => /^[\w.-]+$/.test(name)) ? [...new Set(names)] : undefined;
}
