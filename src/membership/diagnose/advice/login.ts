import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import type { LoginSymptom } from '../../model/login-symptom.ts';
import type { AdviceTable } from './table.ts';

export const loginAdvice: AdviceTable<LoginSymptom> = {
  ServiceAccountMissing: adviceOnLogin,
  ServiceAccountIsOwn: adviceOnLogin,
  TokenRequestForbidden: adviceOnLogin,
};

/** Needs no assessment, so that a login can be logged as it fails. */
export function adviceOnLogin(found: LoginSymptom): Message {
  const { kind, namespace, serviceAccount } = found;
  if (kind === 'TokenRequestForbidden')
    return text`${step({ kind: 'AllowTokenRequests', namespace, values: [serviceAccount, found.operator] }, { lead: 'To allow it, run' })}`;
  if (kind === 'ServiceAccountMissing')
    return text`${step({ kind: 'CreateServiceAccount', namespace, values: [serviceAccount] }, { lead: 'To create it, run' })}`;
  const lead = 'Set spec.admin.kubernetesAuth.serviceAccountRef to a dedicated ServiceAccount';
  return text`${step({ kind: 'EditSpec', namespace }, { lead })}`;
}
