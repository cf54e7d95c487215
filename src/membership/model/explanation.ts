import type { Detail, Evidence, Text } from '../../api/advice/text.ts';
import type { DataSymptom } from './symptoms/data.ts';
import type { GuardSymptom } from './symptoms/guard.ts';
import type { LoginSymptom } from './symptoms/login.ts';
import type { MemberSymptom } from './symptoms/members.ts';
import type { ProblemSymptom } from './symptoms/problems.ts';
import type { RemovalSymptom } from './symptoms/removal.ts';
import type { ScalingSymptom } from './symptoms/scaling.ts';

/** Why a check failed or a plan waits. It has no command: `diagnose` puts the advice for each symptom in its place. */
export type Explanation = Text<SymptomPart | Evidence | Detail>;

export type Symptom =
  | MemberSymptom
  | ProblemSymptom
  | GuardSymptom
  | LoginSymptom
  | RemovalSymptom
  | ScalingSymptom
  | DataSymptom;

export interface SymptomPart {
  readonly part: 'symptom';
  readonly symptom: Symptom;
}

export function symptom(facts: Symptom): SymptomPart {
  return { part: 'symptom', symptom: facts };
}
