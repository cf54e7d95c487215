/** A store that writes outside its PVC looks healthy until the pods restart. */
import type { Finding } from '../../../api/advice/finding.ts';
import { step } from '../../../api/advice/step.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { stores } from '../../../api/stores.ts';
import type { Store, StoreType } from '../../../api/stores.ts';
import { someOf } from '../../../api/text.ts';
import { dataPathsOf, locateReported, pathOutsidePvcs } from '../../../controller/observe/data-location.ts';
import { hasSetting } from '../../../controller/observe/pod-storage.ts';
import { reportedDirectory } from '../../../membership/views/volumes.ts';
import { configuredDataDirectory } from '../../discover/data-directory.ts';
import { listAt, textAt } from '../../kube/api.ts';
import type { ServerPod } from '../../kube/server-pods.ts';
import { found } from '../findings.ts';
import type { Subject } from '../subject.ts';

/** One for each StatefulSet that has PVCs. A store without any has chosen that. */
export async function unmountedPvcFindings(
  type: StoreType,
  pods: readonly ServerPod[],
  subject: Subject,
): Promise<readonly Finding[]> {
  const { withoutData }: Store = stores[type];
  const keepsData = ({ pod }: ServerPod) => {
    const result = subject.inspection?.context.raft.newest.get(pod.name)?.result;
    // A server that is only uninitialized may be so because a restart has emptied it.
    const isWithoutRaft = result?.kind === 'notClustered' && result.usesRaft === false;
    return !isWithoutRaft && !hasSetting(pod.spec, withoutData);
  };
  const withPvcs = pods.filter((each) => hasPvc(each) && keepsData(each));
  const paths = await Promise.all(withPvcs.map(async (each) => volatilePath(type, each, subject)));
  const affected = withPvcs.flatMap(({ set, pod }, index) => {
    const path = paths[index];
    return path === undefined ? [] : { statefulSet: set.name, name: pod.name, path };
  });
  return [...Map.groupBy(affected, ({ statefulSet }) => statefulSet)].map(([statefulSet, own]) => {
    const names = own.map(({ name }) => name);
    const directory = evidence('the pod', own[0]?.path ?? '');
    const message = sentences(
      text`The data directory ${directory} of ${someOf(names)} is not on a PVC, so a new pod may start without its data.`,
      step({ kind: 'BackUpVolume', pods: names }, { lead: "Back up the data with the store's own tools" }),
      step(
        { kind: 'EditPodTemplate', statefulSet },
        { lead: `Then mount the PVC at its data directory in the pod template of StatefulSet ${statefulSet}` },
      ),
    );
    return found('Volume', 'PvcNotMounted', message, ...names);
  });
}

function hasPvc({ set, pod }: ServerPod): boolean {
  return listAt(pod.spec, 'volumes').some((volume) => set.claims.includes(textAt(volume, 'name') ?? ''));
}

/** Locates the data as `restart` does. To spare a sound store the requests, its ConfigMaps only confirm a suspicion. */
async function volatilePath(type: StoreType, { set, pod, server }: ServerPod, { reads, inspection }: Subject) {
  const reported = inspection && reportedDirectory(pod.uid, inspection.context.facts);
  if (reported !== undefined)
    return pathOutsidePvcs(locateReported(type, reported, pod.spec)(pod.spec) ?? [], pod.spec);
  const hints = inspection?.discovered.group.find((each) => each.set.name === set.name)?.hints ?? {};
  const outside = (directory: string | undefined) =>
    pathOutsidePvcs(dataPathsOf(type, server, pod.spec, directory) ?? [], pod.spec);
  if (outside(hints.dataDirectory) === undefined) return undefined;
  return outside(await configuredDataDirectory(reads, { type, set, container: server, hints }, pod.spec));
}
