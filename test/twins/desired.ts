import type { Action, Setup, Template } from './history.ts';

/** What the store's owner has committed. The manifests follow from this and the setup. */
export interface Desired {
  readonly release: number;
  readonly template: Template;
  readonly replicas: number;
  readonly hasConfigTypo: boolean;
  readonly credentials: 'old' | 'new';
  readonly secret: 'same' | 'new';
  readonly hasBypassAnnotation: boolean;
}

export function installed({ replicas }: Pick<Setup, 'replicas'>): Desired {
  return {
    release: 0,
    template: 'good',
    replicas,
    hasConfigTypo: false,
    credentials: 'old',
    secret: 'same',
    hasBypassAnnotation: false,
  };
}

export function desiredAfter(desired: Desired, action: Action): Desired {
  if (action.do === 'release') return { ...desired, release: action.release, template: action.template };
  if (action.do === 'scale') return { ...desired, replicas: action.replicas };
  if (action.do === 'annotate') return { ...desired, hasBypassAnnotation: true };
  if (!('failure' in action)) return desired;
  const { failure } = action;
  if (failure.kind === 'badConfig') return { ...desired, hasConfigTypo: action.do === 'fail' };
  if (failure.kind !== 'credentials') return desired;
  if (action.do === 'recover') return { ...desired, credentials: 'old', secret: 'same' };
  return { ...desired, credentials: 'new', secret: failure.secret };
}
