import { render } from '../../src/api/advice/message.ts';
import { assess } from '../../src/membership/assess/assess.ts';
import { explain } from '../../src/membership/diagnose/advice/explain.ts';
import type { Explanation } from '../../src/membership/model/explanation.ts';
import type { Cluster } from './cluster.ts';

/** An explanation as the status of that cluster would show it. */
export function explained(explanation: Explanation | undefined, world: Cluster): string {
  return render(explain(explanation ?? '', assess(world.context())));
}
