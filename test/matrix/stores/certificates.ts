import { type Certificate, certificate } from '../../ports/self-signed.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { isStatefulSet, withContainer } from '../../twins/stateful-set.ts';

/** The TLS Secret that a store's pods, its clients and the operator share. */
export class Certificates {
  readonly #secret: string;
  readonly #name: string;
  readonly #cas = { first: certificate({ commonName: 'first CA' }), second: certificate({ commonName: 'second CA' }) };
  #ca = this.#cas.first;
  #issued: Certificate;

  /** `name` is the DNS name in the certificate, which may be a wildcard. */
  constructor(secret: string, name: string) {
    this.#secret = secret;
    this.#name = name;
    this.#issued = this.#issue();
  }

  /** What a client that starts now reads from the Secret. */
  get current(): { readonly ca: string; readonly cert: string; readonly key: string } {
    return { ca: this.#ca.cert, cert: this.#issued.cert, key: this.#issued.key };
  }

  /** For `spec.admin`. */
  get admin(): object {
    return { caSecretRef: { name: this.#secret }, serverName: this.#name.replace('*', '{pod}') };
  }

  renew(notAfter?: Date): void {
    this.#issued = this.#issue(notAfter);
  }

  useCa(which: 'first' | 'second'): void {
    this.#ca = this.#cas[which];
    this.renew();
  }

  /** These manifests with the Secret, in place of any other of its name. */
  addTo(manifests: readonly Manifest[], namespace: string): readonly Manifest[] {
    const { ca, cert, key } = this.current;
    const stringData = { 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key };
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: this.#secret, namespace }, stringData };
    return [secret, ...manifests.filter(({ metadata }) => metadata.name !== this.#secret)];
  }

  /** Mounts the Secret in the pods of a StatefulSet. Any other manifest is returned unchanged. */
  mountIn(manifest: Manifest, mountPath: string): Manifest {
    const set = withContainer(manifest, (container) => ({
      ...container,
      volumeMounts: [...(container.volumeMounts ?? []), { name: 'tls', mountPath }],
    }));
    if (!isStatefulSet(set)) return set;
    const { template } = set.spec;
    const volumes = [...(template.spec.volumes ?? []), { name: 'tls', secret: { secretName: this.#secret } }];
    return { ...set, spec: { ...set.spec, template: { ...template, spec: { ...template.spec, volumes } } } };
  }

  #issue(notAfter?: Date): Certificate {
    // etcd's JSON gateway refuses a client certificate with a common name.
    return certificate({ name: this.#name, commonName: '', issuer: this.#ca, ...(notAfter && { notAfter }) });
  }
}
