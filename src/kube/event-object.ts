import { formatMicroTime } from '../ports/wall-time.ts';

/** The object that an event is about. */
export interface ObjectReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

export interface EventNote {
  readonly regarding: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  /** The reason, in UpperCamelCase. Users filter by it. */
  readonly reason: string;
  /** What was done or tried, in UpperCamelCase. */
  readonly action: string;
  /** The human-readable message, truncated to 1 kB. */
  readonly note: string;
}

/** The source of events: a qualified name such as `raftcluster.dev/operator`, and the process. */
export interface Reporter {
  readonly controller: string;
  readonly instance: string;
}

/** How often an event occurred, and the wall time of its last occurrence. */
export interface Repeats {
  readonly count: number;
  readonly lastWall: number;
}

/** The API server rejects a longer note. */
export const maxNoteBytes = 1024;
const maxInstanceBytes = 128;

/** Builds an `events.k8s.io/v1` Event. */
export function toEventObject(
  { note, regarding, type, reason, action }: EventNote,
  repeats: Repeats & { readonly name: string; readonly firstWall: number },
  { controller, instance }: Reporter,
) {
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { namespace: regarding.namespace, name: repeats.name },
    eventTime: formatMicroTime(repeats.firstWall),
    reportingController: controller,
    reportingInstance: truncate(instance, maxInstanceBytes),
    type,
    reason,
    action,
    note: truncate(note, maxNoteBytes),
    regarding,
    ...(repeats.count > 1 ? toSeries(repeats) : {}),
  };
}

/** The `series` field of a repeated event. */
export function toSeries({ count, lastWall }: Repeats) {
  return { series: { count, lastObservedTime: formatMicroTime(lastWall) } };
}

/** Truncates to `limit` bytes of UTF-8, including an ellipsis. */
function truncate(text: string, limit: number): string {
  if (Buffer.byteLength(text) <= limit) return text;
  const bytes = new TextEncoder().encode(text);
  const ellipsis = '…';
  const room = limit - new TextEncoder().encode(ellipsis).length;
  // A character that is cut in two decodes to U+FFFD or, in streaming mode, to nothing.
  return new TextDecoder().decode(bytes.subarray(0, room), { stream: true }) + ellipsis;
}
