/** What a pod with an empty volume does, as far as its pod template shows. Members are given by name. */
export type Startup =
  /** It starts a new cluster. With `only`, a pod that is not listed may still join. `chartValues` make it join, as `key=value`. */
  | { readonly kind: 'bootstraps'; readonly only?: readonly string[]; readonly chartValues?: readonly string[] }
  /** It joins once it has been added, if `peers` are exactly the members. An unreadable list is absent. */
  | { readonly kind: 'joinsFixedPeers'; readonly peers?: readonly string[] }
  /** Its start script adds its member. */
  | ({ readonly kind: 'addsItself' } & StartScript)
  /** It adds itself, and also discards the data of a removed member. */
  | ({ readonly kind: 'repairsItself' } & StartScript);

export interface StartScript {
  /** It is our sample's script, that of Bitnami's image, or one that the user describes in the pod template. */
  readonly source: 'sample' | 'bitnami' | 'declared';
  /** It waits without exiting until at least half of its StatefulSet's pods are healthy, and its old member is removed. */
  readonly waitsForPeers?: true;
}

/** A store's own words for the settings that let a pod join. */
export interface JoinAdvice {
  /** The setting with which an empty pod joins instead of starting a new cluster. */
  readonly joinSetting: string;
  /** The name of the setting that lists the peers. */
  readonly peersSetting: string;
}
