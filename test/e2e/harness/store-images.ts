import { buildEtcd } from '../../testbed/build/etcd.ts';
import { findVault } from '../../testbed/build/vault.ts';
import { buildWeaviate } from '../../testbed/build/weaviate.ts';
import { etcdImage } from '../../testbed/etcd-cluster.ts';
import { VAULT_IMAGE } from '../../testbed/vault-cluster.ts';
import { WEAVIATE_IMAGE } from '../../testbed/weaviate-cluster.ts';
import { etcdVersion } from './etcd-version.ts';
import { playsWeaviate } from './plays-all.ts';
import { vaultVersion } from './vault-version.ts';

/** The real servers that the stories want, for `startBed`. */
export async function storeImages(): Promise<Readonly<Record<string, string>>> {
  const say = (line: string): void => console.error(line);
  return {
    [etcdImage(etcdVersion)]: await buildEtcd(etcdVersion, say),
    // The helper pods of the etcd recovery runbook, which only sleep.
    'busybox:1.37': '/bin/sleep',
    ...(playsWeaviate && { [WEAVIATE_IMAGE]: await buildWeaviate(say) }),
    ...(vaultVersion && { [VAULT_IMAGE]: await findVault(vaultVersion, say) }),
  };
}
