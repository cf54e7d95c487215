import { readFileSync } from 'node:fs';

import { parse } from 'yaml';

import type { ApiProxy } from './api-proxy.ts';
import type { SceneOperator } from './operator-process.ts';
import type { Scene } from '../scene.ts';

/** Starts an operator that reaches the API server only through `proxy`. */
export async function operatorBehind(proxy: ApiProxy, scene: Scene, name: string): Promise<SceneOperator> {
  const { bed, kubeconfig } = scene.suite;
  const text = readFileSync(kubeconfig, 'utf8').replace(bed.controlPlane.access.server, proxy.url);
  const { users } = parse(text) as { readonly users: readonly [{ readonly user: { readonly token: string } }] };
  proxy.authenticateWith(users[0].user.token);
  return scene.operator({ name, kubeconfig: bed.run.file(`${scene.namespace}-${name}.kubeconfig`, text) });
}
