/** The types of request bodies. */
import type { KubeObject } from './kube-object.ts';
import type { Metadata } from './models.ts';

/** An object to write. Metadata other than the name is optional. */
export type Writable<T = KubeObject> = { readonly [Key in keyof T as Exclude<Key, 'metadata'>]: T[Key] } & {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata & { readonly name: string };
};

/** A JSON merge patch (RFC 7386): a field that is `null` is removed, a list is replaced whole. */
export type Patch<T> = T extends readonly unknown[]
  ? T
  : T extends object
    ? { readonly [Key in keyof T]?: Patch<T[Key]> | null | undefined }
    : T;

/**
 * `Body`, if `Model` has each of its fields at every depth. The compiler finds excess fields only in a literal, not in a
 * variable or a spread, and the API server drops them silently.
 */
export type Exact<Body, Model> = Body & KnownFields<Body, Model>;

type KnownFields<Body, Model> = unknown extends Model
  ? unknown
  : Body extends readonly (infer Item)[]
    ? readonly KnownFields<Item, Extract<Model, readonly unknown[]>[number]>[]
    : Body extends object
      ? {
          readonly [Key in keyof Body]: Key extends keyof NonNullable<Model>
            ? KnownFields<Body[Key], NonNullable<Model>[Key]>
            : never;
        }
      : Body;

/** `bodyOf<Eviction>()(body)` checks a body for which no `Resource` names the model. */
export function bodyOf<Model>(): <Body extends Model>(body: Exact<Body, Model>) => Model {
  return (body) => body;
}
