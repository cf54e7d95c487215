/**
 * A container's command and environment in a pod template. References to variables with literal values are expanded.
 */
export interface ContainerSpec {
  readonly image: string;
  /** `command` followed by `args`. Empty if the image's entry point runs. */
  readonly argv: readonly string[];
  /** A variable whose value comes from elsewhere has the value `$(NAME)`. */
  readonly env: ReadonlyMap<string, string>;
  /** A ConfigMap or Secret may set more variables. */
  readonly hasEnvFrom: boolean;
  /** The name of each mounted volume, and its path in the container. */
  readonly mounts: readonly { readonly name: string; readonly path: string }[];
}
