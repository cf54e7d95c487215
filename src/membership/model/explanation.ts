import type { Detail, Evidence, Text } from '../../api/advice/text.ts';
import type { DriverFact } from './driver-fact.ts';
import type { LoginSymptom } from './login-symptom.ts';
import type {
  DataSymptom,
  GuardSymptom,
  MemberSymptom,
  ProblemSymptom,
  RemovalSymptom,
  ScalingSymptom,
} from './symptoms.ts';

/** Why a check failed or a plan waits. It has no command: `diagnose` puts the advice for each symptom in its place. */
export type Explanation = Text<SymptomPart | Evidence | Detail>;

export type Symptom =
  | MemberSymptom
  | ProblemSymptom
  | GuardSymptom
  | LoginSymptom
  | RemovalSymptom
  | ScalingSymptom
  | DataSymptom
  | { readonly kind: 'DriverReports'; readonly fact: DriverFact };

export interface SymptomPart {
  readonly part: 'symptom';
  readonly symptom: Symptom;
}

export function symptom(facts: Symptom): SymptomPart {
  return { part: 'symptom', symptom: facts };
}
