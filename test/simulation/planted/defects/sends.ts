import type { Defect } from '../defect.ts';

const fence = 'src/controller/execute/fence.ts';
const driver = 'src/stores/common/driver.ts';

/** What stands between an order and its request. */
export const sendDefects: readonly Defect[] = [
  {
    name: 'stale fence: no look at the time',
    why: 'a process that sleeps between the record and the send acts on facts of a minute ago',
    edits: [
      {
        file: fence,
        find: 'clock.now().monotonic - firstReadAt <= fenceWindow && mayAct()',
        replace: 'clock.now().monotonic >= firstReadAt && mayAct()',
      },
    ],
    likely: '20d',
  },
  {
    name: 'fence without a record',
    why: 'after a crash there would be no record of the request',
    edits: [
      {
        file: fence,
        find: 'return expectRecordStored(await statuses.write(base, status, { timeout: recordTimeout }), status);',
        replace: 'return statuses ? { ...base, status } : expectRecordStored(base, status);',
      },
    ],
    likely: '1',
  },
  {
    name: 'fence without the resourceVersion',
    why: 'overwriting another process’s record allows two removals at once',
    edits: [
      {
        file: fence,
        find: 'if (isSameFence(cluster, now)) return now;',
        replace: "if (!('invalid' in now.status)) return { ...now, status: now.status };",
      },
    ],
    likely: '20e',
  },
  {
    name: 'fence that takes a timeout for success',
    why: 'a record that was not written is no fence',
    edits: [
      {
        file: fence,
        find: "if (!(error instanceof KubeError) || error.code !== 'conflict') throw error;",
        replace:
          "if (error instanceof KubeError && error.code === 'timeout') return { ...base, status };\n        if (!(error instanceof KubeError) || error.code !== 'conflict') throw error;",
      },
    ],
    likely: '20f',
  },
  {
    name: 'any record taken back as never sent',
    why: 'another process’s record stands for a request that may still act',
    edits: [
      {
        file: 'src/controller/execute/remover.ts',
        find: 'if (!removal || !this.#unsent.has(key, cluster.uid, removal)) return false;',
        replace: 'if (!removal || this.#inFlight.has(key)) return false;',
      },
    ],
    likely: '19h',
  },
  {
    name: 'blind retry after a timeout',
    why: 'a request without a response may have been carried out, or be carried out later',
    edits: [
      {
        file: driver,
        find: '    return unknownOutcome(error);',
        replace: '    return classify(await node.http.send(request));',
      },
    ],
    likely: '17a',
  },
  {
    name: 'DELETE over a client that repeats',
    why: 'after an error nothing is sent again without new facts',
    edits: [
      {
        file: driver,
        find: ' : classify(response);',
        replace: ' : classify(response.status < 500 ? response : await node.http.send(request));',
      },
    ],
    likely: '16',
  },
  {
    name: 'acts while it does not lead',
    why: 'a standby looks on',
    edits: [
      {
        file: 'src/controller/reconciler.ts',
        find: 'if (!isLeading()) return this.#reconcileOnStandby(cluster);',
        replace: '',
      },
      {
        file: 'src/controller/reconciler.ts',
        find: 'return signal.aborted || !this.#options.isLeading();',
        replace: 'return signal.aborted;',
      },
      { file: fence, find: ' <= fenceWindow && mayAct()', replace: ' <= fenceWindow && mayAct !== undefined' },
    ],
    likely: '19m',
  },
  {
    name: 'suspended RaftCluster looked at',
    why: 'suspended means: not one request',
    edits: [
      {
        file: 'src/controller/queue/poll-schedule.ts',
        find: 'return spec.suspend && !status.removal;',
        replace: 'return spec.suspend && status.removal !== undefined;',
      },
      {
        file: 'src/membership/decide.ts',
        find: 'if (settings.suspend && !published.removal)',
        replace: 'if (settings.suspend && published.removal)',
      },
      {
        file: 'src/membership/decide.ts',
        find: 'if (settings.suspend) return verifyWhileSuspended(context);',
        replace: '',
      },
    ],
    likely: '27',
  },
];
