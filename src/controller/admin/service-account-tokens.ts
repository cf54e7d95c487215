import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { LoginSymptom } from '../../membership/model/login-symptom.ts';
import type { Failure } from '../../stores/common/driver.ts';
import { failed } from '../../stores/common/errors.ts';

/** The shortest lifetime that the API server accepts. */
const expirationSeconds = 600;

export type TokenClient = Pick<KubeClient, 'requestToken' | 'whoAmI'>;

export interface TokenSubject {
  readonly namespace: string;
  readonly serviceAccount: string;
  readonly raftCluster: string;
}

/** Requests the ServiceAccount tokens that RaftClusters log in with. */
export class ServiceAccountTokens {
  readonly #client: TokenClient;
  /** The operator's own username. */
  #operator: string | undefined;

  constructor(client: TokenClient) {
    this.#client = client;
  }

  /**
   * A user who can edit a RaftCluster chooses the pods that receive the token. The audience is therefore not
   * configurable, and the operator's own ServiceAccount is refused: a role without an audience would accept that token
   * from any holder.
   */
  async request(
    subject: TokenSubject,
    signal: AbortSignal,
  ): Promise<{ readonly kind: 'issued'; readonly jwt: string } | Failure> {
    const { namespace, serviceAccount: name } = subject;
    try {
      this.#operator ??= await this.#client.whoAmI({ signal });
      if (this.#operator === `system:serviceaccount:${namespace}:${name}`) {
        const message = `ServiceAccount ${name} is the operator's own, and its tokens are never sent to a store`;
        return refused(message, { kind: 'ServiceAccountIsOwn', namespace, serviceAccount: name });
      }
      const spec = { audiences: [audienceOf(subject)], expirationSeconds };
      return { kind: 'issued', jwt: await this.#client.requestToken({ namespace, name }, spec, { signal }) };
    } catch (error) {
      return this.#explain(KubeError.from(error, 'TokenRequest'), subject);
    }
  }

  #explain({ code, message }: KubeError, { namespace, serviceAccount }: TokenSubject): Failure {
    const operator = this.#operator;
    if (code === 'forbidden' && operator !== undefined)
      return refused(`The operator is not allowed to request tokens for ServiceAccount ${serviceAccount}`, {
        kind: 'TokenRequestForbidden',
        namespace,
        serviceAccount,
        operator,
      });
    if (code === 'notFound')
      return refused(`ServiceAccount ${serviceAccount} does not exist`, {
        kind: 'ServiceAccountMissing',
        namespace,
        serviceAccount,
      });
    return failed(
      code === 'forbidden' ? 'unauthorized' : 'unreachable',
      `Cannot request a token to log in: ${message}`,
    );
  }
}

/** The API server does not accept a token with this audience. */
export function audienceOf({ namespace, raftCluster }: TokenSubject): string {
  return `raftcluster.dev/${namespace}/${raftCluster}`;
}

function refused(message: string, login: LoginSymptom): Failure {
  return { ...failed('unauthorized', message), login };
}
