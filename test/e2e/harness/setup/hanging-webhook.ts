import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';

import { servingCertificate } from '../../../testbed/control-plane/api-server.ts';
import type { Scene } from '../scene.ts';

export interface WebhookOptions {
  /** `*` matches every resource, but no subresource. */
  readonly resource: string;
  readonly timeoutSeconds: number;
  /** A CEL expression that selects the requests. Default: all. */
  readonly condition?: string;
}

export interface HangingWebhook {
  /** The number of calls that the API server is waiting for. */
  readonly pending: () => number;
  /** Deletes the webhook's configuration. */
  readonly remove: () => Promise<void>;
}

/** Adds a validating webhook that accepts every call and never responds. The API server ignores it after its timeout. */
export async function addHangingWebhook(scene: Scene, options: WebhookOptions): Promise<HangingWebhook> {
  const { resource, timeoutSeconds, condition = 'true' } = options;
  const { kube, run, controlPlane } = scene.suite.bed;
  // The API server's own certificate is valid for its address.
  const certificate = servingCertificate(run);
  const { hostname } = new URL(controlPlane.access.server);
  const tls = { cert: readFileSync(certificate), key: readFileSync(certificate.replace(/crt$/, 'key')) };
  let pending = 0;
  const server = createServer(tls, (request, response) => {
    pending++;
    request.resume();
    response.once('close', () => pending--);
  });
  await once(server.listen(0, hostname), 'listening');
  scene.onCleanup(() => server.close().closeAllConnections());

  const webhook = {
    name: 'hanging.raftcluster.dev',
    clientConfig: {
      url: `https://${hostname}:${(server.address() as AddressInfo).port}/`,
      caBundle: Buffer.from(controlPlane.access.ca).toString('base64'),
    },
    rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: [resource] }],
    matchConditions: [{ name: 'selected', expression: condition }],
    failurePolicy: 'Ignore',
    timeoutSeconds,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const type = { apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration' };
  await kube.apply([{ ...type, metadata: { name: scene.namespace }, webhooks: [webhook] }]);
  return {
    pending: () => pending,
    remove: async () => {
      await kube.delete({ ...type, name: scene.namespace });
    },
  };
}
