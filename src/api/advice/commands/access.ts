import { z } from 'zod';

import { stepNames } from '../../step-fields.ts';
import { local, stored } from './builder.ts';
import { named } from './names.ts';

const objectName = stepNames.statefulSet;

/** Steps that give the operator what it needs to run, or to reach a store. */
export const accessCommands = {
  GrantAccess: stored('Changes', named('namespace'), () => undefined),
  CreateServiceAccount: stored(
    'Changes',
    z.object({ namespace: objectName, values: z.tuple([objectName]) }),
    ({ namespace, values: [name] }, { kubectl }) => kubectl`create serviceaccount ${name} -n ${namespace}`,
  ),
  AllowTokenRequests: stored(
    'Changes',
    z.object({ namespace: objectName, values: z.tuple([objectName, z.string()]) }),
    ({ namespace, values: [serviceAccount, username] }, { kubectl }) => {
      const role = `${serviceAccount}-token`;
      return [
        kubectl`create role ${role} -n ${namespace} --verb=create --resource=serviceaccounts/token --resource-name=${serviceAccount}`,
        kubectl`create rolebinding ${role} -n ${namespace} --role=${role} ${subjectFlag(username)}`,
      ].join(' && ');
    },
  ),
  ApplyCrdFile: local<object>('Changes', (_, { kubectl }) => kubectl`apply -f crds/raftclusters.yaml`),
} as const;

function subjectFlag(username: string): string {
  const account = /^system:serviceaccount:(.+)$/.exec(username)?.[1];
  return account === undefined ? `--user=${username}` : `--serviceaccount=${account}`;
}
