import type { Stage } from './stage.ts';
import type { AskedRemoval } from './store.ts';

/** Shows which removals the store was asked for. */
export function showRemovals({ screen }: Stage, removals: readonly AskedRemoval[]): void {
  screen.text('Removal requests, from the logs of the store:');
  screen.gap();
  for (const { askedNode, member, receivedAt, respondedAt, request, status } of removals) {
    const took =
      respondedAt === undefined ? 'no response' : `${status} after ${Math.ceil(respondedAt - receivedAt)} ms`;
    const what = request.endsWith(member) ? request : `${request} (${member})`;
    screen.output(`${clock(receivedAt)}  ${askedNode}  ${what}  ${took}`);
  }
}

function clock(milliseconds: number): string {
  return new Date(milliseconds).toISOString().slice(11, 23);
}
