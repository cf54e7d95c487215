/** A name, and the CEL expression that gives its value. Later ones may use earlier ones as `variables.<name>`. */
export interface Variable {
  readonly name: string;
  readonly expression: string;
}
