import { z } from 'zod';

import { authMountPath, authRoleName, serviceAccountName } from '../schema/names.ts';
import { storesWith } from '../stores.ts';

export const kubernetesAuth = z
  .object({
    role: authRoleName.meta({ description: 'Role to log in with.' }),
    mountPath: authMountPath
      .default('kubernetes')
      .meta({ description: 'Path at which the auth method is enabled, without auth/ in front.' }),
    serviceAccountRef: z
      .object({
        name: serviceAccountName.meta({
          description: 'Name of the ServiceAccount, in the namespace of the RaftCluster.',
        }),
      })
      .meta({
        description:
          'ServiceAccount to log in as. The operator needs permission to create tokens for it, and requests them ' +
          "with the audience `raftcluster.dev/NAMESPACE/NAME` of this RaftCluster. The operator's own " +
          'ServiceAccount is refused.',
      }),
  })
  .meta({
    description:
      'Log in with the Kubernetes auth method of the store, instead of using a static token ' +
      `(${storesWith(({ auth }) => auth.kubernetes === true).join(', ')}). See docs/guides/tls-and-auth.md.`,
  });

export type KubernetesAuth = z.output<typeof kubernetesAuth>;
