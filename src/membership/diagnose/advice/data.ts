import { render } from '../../../api/advice/message.ts';
import { limits } from '../../../api/limits.ts';
import { withPaths } from '../../../api/links.ts';
import type { DataSymptom } from '../../model/symptoms/data.ts';
import type { AdviceTable } from './table.ts';

/** Characters for what a condition puts in front of a member's message. */
const labelAllowance = 130;
const shortestRisk = 120;

export const dataAdvice: AdviceTable<DataSymptom> = {
  ReplicasHeld: ({ risk }, _, rest) => {
    const room = Math.max(limits.text - labelAllowance - withPaths(render(rest).trimStart()).length, shortestRisk);
    return risk.length > room ? `${risk.slice(0, room - 1)}…` : risk;
  },
};
