/** Never runs. `tsc` fails on each `@ts-expect-error` whose line compiles, so these prove that mistakes are caught. */
import { customResourceDefinition } from '../../src/api/crd.ts';
import type { RaftClusterMetadata } from '../../src/api/decode.ts';
import { projectSet } from '../../src/controller/cache/projections.ts';
import { bodyOf } from '../../src/kube/body.ts';
import type { Writable } from '../../src/kube/body.ts';
import type { KubeClient } from '../../src/kube/kube-client.ts';
import { listAt, textAt } from '../../src/kube/kube-object.ts';
import type { KubeObject } from '../../src/kube/kube-object.ts';
import type * as k8s from '../../src/kube/models.ts';
import { leases, pods } from '../../src/kube/resource.ts';

declare const client: KubeClient;
declare const anyKind: KubeObject;
declare const json: unknown;
declare const list: k8s.List;
declare const schema: k8s.JsonSchema;
declare const decoded: Omit<RaftClusterMetadata, 'annotations'>;
declare const isSet: boolean;

const key = { namespace: 'db', name: 'a' };
const pod = await client.get(pods, key);

// Reads
pod.status?.podIP satisfies string | undefined;
textAt(pod, 'metadata', 'labels', 'any-label');
listAt(pod, 'spec', 'containers').map((container) => container.image);
// @ts-expect-error: a misspelled field
void pod.sepc;
// @ts-expect-error: a misspelled nested field
void pod.status?.podIp;
// @ts-expect-error: a misspelled step of a path
textAt(pod, 'state', 'podIP');
// @ts-expect-error: a misspelled field of a list item
listAt(pod, 'spec', 'containers').map((container) => textAt(container, 'images'));
// @ts-expect-error: misspelled metadata
void pod.metadata.deletionTimeStamp;
// @ts-expect-error: a number is not text
textAt(pod, 'spec', 'priority');
// @ts-expect-error: a map is not a list
listAt(pod, 'spec', 'nodeSelector');
// @ts-expect-error: a number is never equal to a string
void (pod.spec?.priority === '1');
// @ts-expect-error: another kind
projectSet(pod);
// @ts-expect-error: JSON without a model
textAt(json, 'spec');
// @ts-expect-error: an object of any kind has only metadata
textAt(anyKind, 'spec');

// The wire form
textAt(pod, 'status', 'startTime');
textAt(list, 'metadata', 'continue');
void schema.default;
textAt(schema, 'x-kubernetes-list-type');
// @ts-expect-error: the model's name for `continue`
textAt(list, 'metadata', '_continue');

// src/api may not import the models, so its uses of built-in fields are checked here.
bodyOf<Writable<k8s.CustomResourceDefinition>>()(customResourceDefinition());
bodyOf<k8s.Metadata>()(decoded);

// Writes
const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: key };
const misspelled = { holderIdentity: 'a', renewtime: '' };
const owner = { name: 'a', controler: true };
await client.create(leases, { ...lease, spec: { holderIdentity: 'a', renewTime: '' } });
await client.patch(leases, key, { spec: { holderIdentity: null } });
// @ts-expect-error: a misspelled optional field in a variable
await client.create(leases, { ...lease, spec: misspelled });
// @ts-expect-error: a misspelled optional field in a conditional spread
await client.update(leases, { ...lease, spec: { holderIdentity: 'a', ...(isSet && { renewtime: '' }) } });
// @ts-expect-error: a misspelled field of a list item
await client.create(leases, { ...lease, metadata: { ...key, ownerReferences: [owner] } });
// @ts-expect-error: a string is not a number
await client.create(leases, { ...lease, spec: { leaseDurationSeconds: '15' } });
// @ts-expect-error: a time is a string
await client.create(leases, { ...lease, spec: { renewTime: new Date() } });
// @ts-expect-error: only a patch removes a field with null
await client.update(leases, { ...lease, spec: { holderIdentity: null } });
// @ts-expect-error: a misspelled field in a patch
await client.patch(leases, key, { spec: misspelled });
// @ts-expect-error: a misspelled field in a subresource
bodyOf<k8s.Eviction>()({ deleteOptions: { preconditions: { uid: 'a', resourceversion: '1' } } });
