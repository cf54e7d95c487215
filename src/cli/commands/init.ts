import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { group, kind, version } from '../../api/raftcluster.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { secretKeyOf, specOf } from '../discover/manifest.ts';
import { updatedManifest } from '../discover/existing.ts';
import { guardNotes, withAllGuards } from '../discover/guards.ts';
import { managesAny, raftClustersNear } from '../discover/raft-clusters.ts';
import { profiles } from '../discover/stores.ts';
import { describeSource } from '../discover/values.ts';
import { verbatim } from '../io/layout.ts';
import { CommandError } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { storeWords } from '../io/repeated-flags.ts';
import { clientPortProblems } from '../inspect/client-port.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { withEverySet } from '../diagnosis/access-advice.ts';
import { notesOf } from '../report/data.ts';
import { diagnoseStore } from '../diagnosis/checks/diagnose-store.ts';
import { automaticAdvice } from '../diagnosis/nats-setup.ts';
import type { Report } from '../diagnosis/report.ts';
import { tokenCommands } from '../diagnosis/vault-setup.ts';
import { Forbidden, textAt } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';

export interface InitFlags extends StoreFlags {
  readonly guards?: true;
}

/** Prints the manifest. The verdict is healthy if its settings work, even if the store is unhealthy. */
export async function init(session: Session, targets: Targets, flags: InitFlags): Promise<CommandOutcome> {
  const { terminal, namespace, output = 'yaml' } = session;
  if (targets.kind !== 'StatefulSet') throw new CommandError('init needs a StatefulSet: write sts/NAME.');
  terminal.progress('Querying pods...');
  const inspection = await inspectNamed(session, { named: targets.names, flags, isForManifest: true });
  const { discovered, context } = inspection;
  const retry = ['init', ...(flags.guards ? ['--guards'] : [])];
  const report = await diagnoseStore(session, { inspection, retry }, { isQuick: true });
  if (report.usesRaft === false) {
    const { advice = '' } = profiles[report.store].withoutRaft ?? {};
    throw new CommandError(sentences(...notesOf(report), 'It has no voters to manage.', advice));
  }
  const note = (words: string) => terminal.note(`${namespace}/${report.name}: ${words}`);
  const existing = await findExisting(session, report, note);
  if (!existing) requireEveryMember(inspection, report, flags.guards === true);
  const { metadata, spec, untested } = existing
    ? updatedManifest(existing, discovered, targets.names, flags)
    : { metadata: { name: report.name, namespace }, spec: specOf(discovered), untested: [] };
  const manifest = flags.guards ? withAllGuards({ metadata, spec }, existing) : { metadata, spec };
  terminal.printData({ apiVersion: `${group}/${version}`, kind, ...manifest }, output);

  const problems = [
    ...(existing ? [] : missingSecrets(inspection)),
    ...(await clientPortProblems(session, inspection)),
  ];
  const { state, raft } = context;
  const isVerified = state.quorumHealthy !== 'Unknown' && raft.views.length > 0 && raft.misnamed.length === 0;
  const settings = untested.length > 0 ? 'the settings of the pod template' : 'these settings';
  note(`${raft.views.length} of ${podCount(inspection)} pods responded with ${settings}. ${report.summary}`);
  const isComplete = isVerified && raft.views.length === podCount(inspection);
  const limits = report.unsupported === undefined ? [] : [report.unsupported];
  terminal.note(...(isComplete ? limits : notesOf(report)), ...problems, ...ownerWarnings(inspection));
  if (flags.guards) terminal.note(...guardNotes(namespace, report.faultTolerance));
  if (existing)
    note(`RaftCluster ${metadata.name} exists. Its settings are kept, except those that you passed as flags.`);
  if (untested.length > 0) {
    const fields = untested.map((field) => `spec.admin.${field}`).join(', ');
    const status = step(
      { kind: 'ShowStatus', namespace, raftCluster: metadata.name },
      { lead: 'To see whether they work, run' },
    );
    terminal.note(text`Not tested as kept: ${fields}. ${status}`);
    return 'unknown';
  }
  if (isVerified && problems.length === 0) {
    const isObserving = textAt(spec, 'removal', 'mode') === 'Observe';
    terminal.note(...(isObserving ? observeNotes(inspection, report, metadata.name) : []));
    return 'healthy';
  }
  const commands = discovered.credentials.token ? [] : tokenCommands(inspection, flags.guards === true);
  terminal.note(
    'The manifest is not verified. Correct it before you apply it.',
    ...(commands.length > 0 ? ['', ...commands.map(verbatim)] : []),
  );
  return 'unknown';
}

/** What it takes to leave Observe mode, if the store needs preparation or has members to remove. */
function observeNotes(inspection: Inspection, report: Report, raftCluster: string): readonly Message[] {
  if (inspection.discovered.clientPort) return automaticAdvice(inspection, raftCluster);
  if (!report.findings.some(({ cause, steps }) => cause === 'DeadVoterPending' && steps.length > 0)) return [];
  const patch = step(
    { kind: 'LeaveObserveMode', namespace: report.namespace, raftCluster },
    { lead: 'To have them removed, apply the manifest and run:', form: 'bare', tail: '' },
  );
  return [text`In Observe mode, the operator removes no dead members. ${patch}`];
}

/** The RaftCluster that already manages this store. Throws `CommandError` if the manifest would replace another store's. */
async function findExisting(
  { api, namespace }: Session,
  { name, statefulSets }: Report,
  note: (words: string) => void,
) {
  const objects = await raftClustersNear(api, namespace, statefulSets).catch((error: unknown) => {
    if (!(error instanceof Forbidden)) throw error;
    note(`${error.message} If a RaftCluster exists, applying this manifest replaces its settings.`);
    return [];
  });
  const existing = objects.find((object) => managesAny(object, statefulSets));
  if (existing || !objects.some(({ metadata }) => metadata.name === name)) return existing;
  throw new CommandError(
    `RaftCluster ${name} exists and manages other StatefulSets. Name one of those too, to add this one to it.`,
  );
}

/**
 * Throws `CommandError` if a sibling that was skipped may have members. An exit status alone would not stop
 * `init | kubectl apply`.
 */
function requireEveryMember(inspection: Inspection, { members, namespace }: Report, hasGuards: boolean): void {
  const { skipped, given } = inspection;
  if (skipped.length === 0 || (members.length > 0 && members.every(({ pod }) => pod !== undefined))) return;
  const { tokenSecret, tokenFile, passwordSecret, clientCertSecret } = given.flags;
  const isNamed = (tokenSecret ?? tokenFile ?? passwordSecret ?? clientCertSecret) !== undefined;
  const lead = isNamed ? 'To send the credential there too, run' : 'Add a flag that names the credential to';
  const store = [...(hasGuards ? ['--guards'] : []), ...storeWords(withEverySet(inspection))];
  const retry = step({ kind: 'PrintManifest', namespace, store }, { lead });
  throw new CommandError(
    text`The manifest would leave out ${skipped.join(', ')}, which may have members of this cluster. ${retry}`,
  );
}

function ownerWarnings({ discovered }: Inspection): readonly string[] {
  return discovered.group.flatMap(({ set, owner }) =>
    owner === undefined
      ? []
      : `Warning: ${owner} controls StatefulSet ${set.name}. If its operator also changes members or replicas, keep the mode Observe and leave spec.replicas unset.`,
  );
}

function podCount({ snapshot: { sets, pods } }: Inspection): number {
  return [...pods.values()].filter(({ ownerName }) => sets.has(ownerName ?? '')).length;
}

/** Credentials that worked for the plugin, but that a RaftCluster cannot refer to. */
function missingSecrets({ discovered: { credentials } }: Inspection): readonly string[] {
  return (['token', 'password'] as const).flatMap((what) => {
    const credential = credentials[what];
    if (!credential || secretKeyOf(credential)) return [];
    const state = `The ${what} is in ${describeSource(credential.source)}, but the operator needs it as a Secret key of its own.`;
    return `${state} Create that Secret and pass --${what}-secret.`;
  });
}
